/** `roost flash`: selects the flashing method from the options and runs it. */

import { resolveMemberId } from '../../../firmware/config/index.ts';
import { EXIT, ExitError } from '../../errors.ts';
import type { FlashCommand } from './command.ts';

type FlashMethod = (command: FlashCommand) => Promise<void>;

/** Each method is loaded only when it is used. */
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
  const [method] = asked;
  if (method === undefined)
    throw new ExitError(
      'a flashing method is required; use --ssh user@host, --sd FOLDER, --ota, --arduino PORT or --here',
      EXIT.usage,
    );
  if (asked.length > 1) {
    const options = asked.map(([option]) => option).join(' and ');
    throw new ExitError(
      `${options} cannot be used together; choose one flashing method`,
      EXIT.usage,
    );
  }
  const [, , load] = method;
  const go = await load();
  const idOf = (typed: string): string => resolveMemberId(command.config, typed, command.set);
  await go({ ...command, id: command.id && idOf(command.id), without: command.without?.map(idOf) });
}
