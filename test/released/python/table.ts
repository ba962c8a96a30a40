/** Prints each style's outcome in the latest release and here: `node table.ts [STYLE...]`. */

import { join } from 'node:path';
import { measureAll } from './measure.ts';
import { losses, type Outcome } from './outcome.ts';
import { recordedFor } from './recorded.ts';
import { upgraded } from './upgrades.ts';

const cell = (outcome: Outcome | null) =>
  outcome
    ? [outcome.droveS, `(${outcome.endS.toFixed(1)})`, ...outcome.flaws].join(' ')
    : 'refused';
const print = (cells: readonly string[]) => console.log(`| ${cells.join(' | ')} |`);

const chosen = process.argv.length > 2 ? process.argv.slice(2) : undefined;
const outcomes = await measureAll(join(import.meta.dirname, '../../..'), chosen, upgraded);
const heads = ['Style', 'Release', 'Checkout', 'Worse'];
console.log('Seconds of driving after the stop, and in parentheses until the next move.\n');
print(heads);
print(heads.map(() => '---'));
for (const [name, now] of Object.entries(outcomes)) {
  const earlier = recordedFor(name);
  print([name, cell(earlier), cell(now), now ? losses(now, earlier).join(' ') : 'refused']);
}
