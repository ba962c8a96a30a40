/** The failure detector experiment: how often detectors are wrong, and the effect on elections. */

import type { Crypto } from '../../../src/wire/crypto.ts';
import { columns } from '../../report/columns.ts';
import { timeText } from '../tables.ts';
import { bullies, voted } from './deaf-link.ts';
import { type Experiment, SEED } from './experiment.ts';
import { DETECTORS, type DetectorName, watch } from './suspicions.ts';

const HOURS = 4;
const LINK_MS = 5 * 60_000;

export const detectors: Experiment = {
  name: 'detectors',
  run: (crypto) => `${suspicionsText()}\n\n${leadersText(crypto)}`,
};

function suspicionsText(): string {
  const rows = (Object.keys(DETECTORS) as DetectorName[]).map((name) => {
    const { mistakes, noticedMs } = watch(name, SEED, HOURS);
    return [name, ...mistakes, timeText(noticedMs)];
  });
  const hours = Array.from({ length: HOURS }, (_, hour) => `hour ${hour + 1}`);
  return (
    'False suspicions of a live member per hour, and the time to detect a real crash:\n\n' +
    columns(['timeout', ...hours, 'detection time'], rows)
  );
}

function leadersText(crypto: Crypto): string {
  const roost = [true, false].map((isDeaf) => {
    const { leaders, epochs, visits } = voted(crypto, SEED, LINK_MS, isDeaf);
    const max = Math.max(...[...epochs.values()].map(({ size }) => size));
    const name = isDeaf ? 'Roost' : 'Roost, all links up';
    return [name, namesOf(leaders), epochs.size, max, visits.length];
  });
  const bully = ['Bully rule', namesOf(bullies(SEED, LINK_MS)), null, null, null];
  const head = ['algorithm', 'leaders', 'epochs', 'leaders per epoch', 'entries'];
  return `Leaders after ${timeText(LINK_MS)} in which r4 receives nothing from r5:\n\n${columns(head, [bully, ...roost])}`;
}

function namesOf(robots: readonly number[]): string {
  return robots.map((robot) => `r${robot + 1}`).join(' and ');
}
