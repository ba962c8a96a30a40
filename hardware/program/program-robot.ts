/** Opens the body of a robot that a user's program drives, over JSON lines. */

import type { Body } from '../../src/runtime/ports.ts';
import type { ProgramConnection, ProgramLinkPorts } from './link.ts';
import type { RobotFields, RobotOrder } from './messages.ts';
import { OwnRobot, type OwnRobotPorts } from './own-robot.ts';
import { Program } from './program.ts';
import { readRobotLine } from './read-report.ts';
import { HANG_NOTICED_MS } from './session.ts';
import { StartupWait } from './startup-wait.ts';

interface ProgramRobotPorts extends Omit<OwnRobotPorts, 'onNotice'>, ProgramLinkPorts {
  /** Whether the program responds. */
  onBoard?(answers: boolean): void;
}

/**
 * Resolves on the program's first report, or after a timeout with a fault in the report. Rejects
 * with a user-facing message if no program could ever connect.
 */
export async function openProgramRobot(
  connection: ProgramConnection,
  ports: ProgramRobotPorts,
): Promise<Body> {
  ports.onBoard?.(false);
  const start = new StartupWait(ports);
  const program = await Program.open<RobotOrder, RobotFields>(connection, readRobotLine, ports, {
    onReport(values, _line, bad, isAcknowledgement) {
      robot.hear(values, bad, isAcknowledgement);
      ports.onBoard?.(true);
      start.heard();
    },
    onLost(reason, hasEnded) {
      ports.onBoard?.(false);
      robot.lost(reason, hasEnded);
    },
  });
  const robot = new OwnRobot(ports, (order) => program.send(order), program.waitsFor);
  await start.over;
  return {
    undockMs: robot.undockMs,
    staleMs: HANG_NOTICED_MS,
    report: () => robot.report(),
    command: (command) => robot.command(command),
    async close() {
      program.send({ do: 'stop' });
      await robot.close();
      await program.close();
    },
  };
}
