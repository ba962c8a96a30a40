/** Opens the body of a pad that a user's program switches, over JSON lines. */

import type { PadBody } from '../../src/runtime/ports.ts';
import type { ProgramBody, ProgramConnection, ProgramLinkPorts } from './link.ts';
import type { PadFields, PadOrder } from './messages.ts';
import { OwnPad, type OwnPadPorts } from './own-pad.ts';
import { Program } from './program.ts';
import { readPadLine } from './read-report.ts';
import { StartupWait } from './startup-wait.ts';

interface ProgramPadPorts extends OwnPadPorts, ProgramLinkPorts {}

/** Like `openProgramRobot`, for a pad. */
export async function openProgramPad(
  connection: ProgramConnection,
  ports: ProgramPadPorts,
): Promise<PadBody & ProgramBody> {
  const start = new StartupWait(ports);
  const program = await Program.open<PadOrder, PadFields>(connection, readPadLine, ports, {
    onUp: () => pad.connected(),
    onReport(values, _line, bad) {
      pad.hear(values, bad);
      start.heard();
      if (values.roostClose) ports.onCloseRequest?.();
    },
    onLost(reason) {
      pad.lost(reason);
    },
  });
  const pad = new OwnPad(ports, (order) => program.send(order), program.waitsFor);
  await start.over;
  return {
    report: () => pad.report(),
    command: (command) => pad.command(command),
    replaceProgram() {
      pad.switchOff();
      return program.replace();
    },
    async close() {
      await pad.close();
      const ended = ports.endReason?.();
      if (ended) program.send({ do: 'power', on: false, ended });
      await program.close();
    },
  };
}
