/** Opens the body of a pad that a user's program switches, over JSON lines. */

import type { PadBody } from '../../src/runtime/ports.ts';
import type { ProgramConnection, ProgramLinkPorts } from './link.ts';
import type { PadFields, PadOrder } from './messages.ts';
import { OwnPad, type OwnPadPorts } from './own-pad.ts';
import { Program } from './program.ts';
import { readPadLine } from './read-report.ts';
import { StartupWait } from './startup-wait.ts';

interface ProgramPadPorts extends OwnPadPorts, ProgramLinkPorts {
  /** Whether the program responds. */
  onBoard?(answers: boolean): void;
}

/** Like `openProgramRobot`, for a pad. */
export async function openProgramPad(
  connection: ProgramConnection,
  ports: ProgramPadPorts,
): Promise<PadBody> {
  ports.onBoard?.(false);
  const start = new StartupWait(ports);
  const program = await Program.open<PadOrder, PadFields>(connection, readPadLine, ports, {
    onUp: () => pad.begin(),
    onReport(values, _line, bad) {
      pad.hear(values, bad);
      ports.onBoard?.(true);
      start.heard();
    },
    onLost(reason) {
      ports.onBoard?.(false);
      pad.lost(reason);
    },
  });
  const pad = new OwnPad(ports, (order) => program.send(order), program.waitsFor);
  await start.over;
  return {
    report: () => pad.report(),
    command: (command) => pad.command(command),
    async close() {
      await pad.close();
      await program.close();
    },
  };
}
