/** What a command tells the person who typed it, besides its data. */

import { plainLines } from '../../src/runtime/plain-text.ts';
import { asCalled } from './shell.ts';

export function say(text: string): void {
  process.stderr.write(`roost: ${asCalled(plainLines(text))}\n`);
}
