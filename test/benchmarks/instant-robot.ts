/** A robot that moves instantly, so only the protocol, the firmware and the broker are measured. */

import { findMember } from '../../firmware/config/find-member.ts';
import { loadSwarm } from '../../firmware/config/load.ts';
import { type RunningMember, startMember } from '../../firmware/member/member.ts';
import type { BodyReport } from '../../src/roles/body.ts';
import type { Body } from '../../src/runtime/ports.ts';

const FULL = 100;
const EMPTY = 20;

interface RobotOptions {
  readonly id: string;
  /** The swarm file. */
  readonly file: string;
  readonly set?: readonly string[];
  readonly trace?: string | null;
  /** It wants the pad again as soon as it has left; others want it when they are told. */
  readonly eager?: boolean;
  /** It is on the pad. */
  readonly onEnter?: () => void;
  /** It has left the pad. */
  readonly onExit?: () => void;
}

interface RobotWithoutTime extends RunningMember {
  want(): void;
  leave(): void;
}

/** Ends the process when the robot has stopped. */
export async function startInstantRobot(options: RobotOptions): Promise<RobotWithoutTime> {
  const { id, file, set = [], trace = null, eager = false } = options;
  // The battery jumps between full and empty, which the gauge filter would delay and distrust.
  const config = loadSwarm(file, { set: ['charging.settleMs=0', ...set] });
  const say = (message: string) => process.stderr.write(`${message}\n`);
  let become: (next: Partial<BodyReport>) => void = () => {};
  const member = await startMember({
    config,
    self: findMember(config, id, 'robot'),
    log: { debug: () => {}, info: () => {}, warn: say, error: say },
    trace,
    version: 'bench',
    traceFrames: false,
    makeBody(_context, feed) {
      const made = makeBody(options, eager, (report) => feed({ type: 'body', report }));
      become = made.become;
      return made.body;
    },
    onStopped: () => process.exit(0),
  });
  return {
    want: () => become({ batteryPercent: EMPTY }),
    leave: () => become({ batteryPercent: FULL }),
    stop: member.stop,
  };
}

function makeBody(
  { onEnter, onExit }: RobotOptions,
  eager: boolean,
  onReport: (report: BodyReport) => void,
) {
  let report: BodyReport = {
    place: 'away',
    batteryPercent: eager ? EMPTY : FULL,
    charging: null,
    fault: null,
    alarm: null,
  };
  const become = (next: Partial<BodyReport>): void => {
    report = { ...report, ...next };
    onReport(report);
  };
  const body: Body = {
    undockMs: 0,
    report: () => report,
    command(command) {
      if (command.do === 'approach') {
        become({ place: 'docked', ...(eager ? { batteryPercent: FULL } : {}) });
        onEnter?.();
      }
      if (command.do === 'leave') {
        become({ place: 'away', batteryPercent: eager ? EMPTY : FULL });
        onExit?.();
      }
    },
    async close() {},
  };
  return { body, become };
}
