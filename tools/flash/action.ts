/** `roost flash`: selects the flashing method from the options and runs it. */

import { existsSync } from 'node:fs';
import { loadZones, resolveMemberId } from '../../firmware/config/index.ts';
import { EXIT, ExitError } from '../cli/errors.ts';
import { say } from '../cli/say.ts';
import { PATIENCE_MS } from '../logs/options.ts';
import type { FlashCommand } from './command.ts';
import { onBoards } from './hosted-pads.ts';

type FlashMethod = (command: FlashCommand) => Promise<void>;

/** Each method is loaded only when it is used. The first is the default. */
const METHODS: readonly [
  option: string,
  isAsked: (command: FlashCommand) => boolean,
  load: () => Promise<FlashMethod>,
][] = [
  ['--ssh', ({ ssh }) => ssh !== undefined, async () => (await import('./ssh.ts')).run],
  ['--sd', ({ sd }) => sd !== undefined, async () => (await import('./sd.ts')).run],
  ['--ota', ({ ota }) => ota === true, async () => (await import('./ota.ts')).run],
  [
    '--arduino',
    ({ arduino }) => arduino !== undefined,
    async () => (await import('./arduino.ts')).run,
  ],
  ['--here', ({ here }) => here === true, async () => (await import('./here.ts')).run],
];

export async function run(command: FlashCommand): Promise<void> {
  const asked = METHODS.filter(([, isAsked]) => isAsked(command));
  if (asked.length === 0 && !existsSync(command.config))
    throw new ExitError(
      `cannot find ${command.config}; run this command in the folder of the swarm file, or add -c FILE`,
      EXIT.usage,
    );
  if (asked.length > 1) {
    const options = asked.map(([option]) => option).join(' and ');
    throw new ExitError(
      `${options} cannot be used together; choose one flashing method`,
      EXIT.usage,
    );
  }
  const [, , load] = asked[0] ?? METHODS[0]!;
  const go = await load();
  const idOf = (typed: string): string => resolveMemberId(command.config, typed, command.set);
  const id = command.id && idOf(command.id);
  const request = onBoards({ ...command, id, without: command.without?.map(idOf) });
  const flash = (): Promise<void> => go(request);
  if (!command.logs || !id) return flash();
  const { OutputPrinter } = await import('../logs/output.ts');
  const options = { ...command, fromMs: Date.now(), timeoutMs: PATIENCE_MS, follow: true };
  await using printer = new OutputPrinter(
    loadZones(command.config, { set: command.set }),
    id,
    options,
  );
  await printer.during(flash());
  say(`following the output of ${id}; press Ctrl-C to stop`);
  await printer.run();
}
