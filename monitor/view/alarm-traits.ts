/**
 * The groups of alarm codes that the page needs. `codesWith` would load the text of every alarm
 * into the browser, so these lists are written out, and the compiler compares them with the records.
 */

import type { AlarmCode, CodeWith } from '../../src/protocol/index.ts';

function listAll<Code extends AlarmCode>(codes: Record<Code, true>): readonly AlarmCode[] {
  return Object.keys(codes) as Code[];
}

export const ON_PAD_CODES = listAll<CodeWith<'on-pad'>>({
  'blocking-pad': true,
  'docked-out-of-turn': true,
  'held-on-pad': true,
  'may-be-on-pad': true,
});

export const STRANDED_CODES = listAll<CodeWith<'stranded'>>({
  'navigation-unavailable': true,
  'docking-unavailable': true,
});

export const UNREACHED_CODES = listAll<CodeWith<'unreached'>>({
  'dock-missed': true,
  'approach-timeout': true,
});

export const CRASHED_CODES = listAll<CodeWith<'crashed'>>({ 'dock-crashed': true });
