/** Prints the commands of a fix with the user's options, so that they reach the same swarm. */

import { commandFor } from '../../firmware/index.ts';
import type { AlarmView } from '../../monitor/view/view.ts';
import { type Fix, fixText, optionsOf } from '../../src/protocol/fix.ts';

export function adviceText(fix: Fix): string {
  return fixText(fix, (part) => commandFor(part.command, part.member, optionsOf(part)));
}

export function withAdvice(alarm: AlarmView): AlarmView {
  return alarm.fix ? { ...alarm, mend: adviceText(alarm.fix) } : alarm;
}
