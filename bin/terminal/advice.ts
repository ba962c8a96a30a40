/** Prints the commands of a fix with the user's options, so that they reach the same swarm. */

import { commandFor } from '../../firmware/index.ts';
import type { AlarmView } from '../../monitor/view/view.ts';
import { type Fix, fixText } from '../../src/protocol/fix.ts';

export function adviceText(fix: Fix): string {
  return fixText(fix, ({ command, member, all }) =>
    commandFor(command, member, all ? '--all' : ''),
  );
}

export function withAdvice(alarm: AlarmView): AlarmView {
  return alarm.fix ? { ...alarm, mend: adviceText(alarm.fix) } : alarm;
}
