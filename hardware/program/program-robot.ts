/** Opens the body of a robot that a user's program drives, over JSON lines. */

import type { StepReport } from '../../src/roles/index.ts';
import type { Body } from '../../src/runtime/ports.ts';
import { FunctionProgram } from './function-program.ts';
import type { ProgramBody, ProgramConnection, ProgramLinkPorts } from './link.ts';
import type { LibraryOrder, ProgramFields } from './messages.ts';
import { OwnRobot, type OwnRobotPorts } from './own-robot.ts';
import { Program } from './program.ts';
import { readRobotLine } from './read-report.ts';
import { HANG_NOTICED_MS } from './session.ts';
import { waitForStartup } from './start-limit.ts';

interface ProgramRobotPorts extends Omit<OwnRobotPorts, 'onNotice'>, ProgramLinkPorts {
  /** Receives what a library reports about the program's functions. */
  onSteps?(report: StepReport): void;
}

/** The new program could not continue a move, but the old one may never finish it. */
export const FINISH_MOVE_MS = 30_000;
const MOVE_POLL_MS = 100;

/**
 * Resolves on the program's first report, or after a timeout with a fault in the report. Rejects
 * with a user-facing message if no program could ever connect.
 */
export async function openProgramRobot(
  connection: ProgramConnection,
  ports: ProgramRobotPorts,
): Promise<Body & ProgramBody> {
  const start = waitForStartup(ports);
  const functions = new FunctionProgram({
    ...ports,
    send: (order) => program.send(order),
    onChange: (values, bad) => robot.hear(values, bad),
  });
  const program = await Program.open<LibraryOrder, ProgramFields>(
    connection,
    readRobotLine,
    ports,
    functions.translating({
      onUp: () => robot.connected(),
      onReport(values, _line, bad, isAcknowledgement) {
        robot.hear(values, bad, isAcknowledgement);
        start.heard();
        if (values.roostClose) ports.onCloseRequest?.();
      },
      onLost: (reason, loss) => robot.lost(reason, loss),
    }),
  );
  const robot = new OwnRobot(ports, (order) => functions.obey(order), program.waitsFor);
  await start.over;
  return {
    undockMs: robot.undockMs,
    staleMs: HANG_NOTICED_MS,
    get mustUndock() {
      return robot.mustUndock;
    },
    report: () => robot.report(),
    command(command) {
      // A move cannot wait for a program that is starting, because its lease is running.
      if (command.do === 'approach' || command.do === 'leave') program.endGrace();
      robot.command(command);
    },
    async replaceProgram() {
      const untilMs = ports.clock.nowMs() + FINISH_MOVE_MS;
      while (robot.isMoving && ports.clock.nowMs() < untilMs) await pause(ports);
      const { isMoving } = robot;
      functions.lost();
      program.send({ do: 'stop' });
      const replacing = program.replace();
      if (isMoving) program.endGrace();
      else robot.awaitSuccessor();
      await replacing;
    },
    async close() {
      const ended = ports.endReason?.();
      functions.lost();
      program.send({ do: 'stop', ...(ended && { ended }) });
      await robot.close();
      await program.close();
    },
  };
}

function pause({ clock, makeTimer }: ProgramRobotPorts): Promise<void> {
  return new Promise((resolve) => makeTimer(resolve).set(clock.nowMs() + MOVE_POLL_MS));
}
