/** Arguments, options and help of `roost flash`. */

import { type Command, InvalidArgumentError, Option } from 'commander';
import { commaSeparated, duration } from '../../arguments.ts';
import { addSwarmOptions } from '../../shared-options.ts';

const HELP = `
If the member does not run well within --wait, the board goes back to what it had. It keeps the last two releases.

  roost flash r3 --ssh pi@r3.local
  roost flash --all --ssh pi@%id.local
  roost flash r3 --sd /media/you/bootfs --wifi barn --country DE
  roost flash r3 --ota
  roost flash --arduino /dev/ttyACM0`;

export function addFlashCommand(program: Command): void {
  addSwarmOptions(program.command('flash'))
    .description('put the firmware on a board')
    .argument('[id]', 'id of the robot or the pad in the swarm file')
    .option('--ssh <address>', 'over ssh: user@host; %id stands for the id of the member')
    .option('--sd <folder>', 'onto a card with Raspberry Pi OS: the folder of its boot partition')
    .option('--ota', 'over MQTT, to a member that runs')
    .option('--arduino <port>', 'onto an Arduino at this serial port')
    .option('--here', 'onto this machine itself')
    .option('--image <file>', 'a package of roost build; without it, one is built')
    .option('--all', 'the whole swarm, one after the other, pads last')
    .option('--without <ids>', 'with --all: leave these out (id,id)', commaSeparated)
    .option('--dry-run', 'only tell what would be done')
    .option('--rollback', 'back to what was on the board before')
    .option('--status', 'only tell what is on the board')
    .addOption(
      new Option('--wait <time>', 'how long the member may take until it runs well')
        .argParser(duration('90s or 5min'))
        .default(60_000, '1m'),
    )
    .option('--monitor', 'the board also runs the monitor')
    .option('--no-monitor', 'the board no longer runs the monitor')
    .option(
      '--host <name>',
      'with --sd: the host name (default: the .local name in radio.udp, or the id)',
    )
    .option('--user <name>', 'with --sd: the user to log in as', 'roost-admin')
    .option(
      '--ssh-key <file>',
      'with --sd: the public key that may log in (default: yours in ~/.ssh)',
    )
    .option('--wifi <network>', 'with --sd: the Wi-Fi to join')
    .option(
      '--wifi-password-file <file>',
      'with --sd: its password is the first line (- for stdin); without it, asked for',
    )
    .option('--country <code>', 'with --sd: whose rules the Wi-Fi obeys, two letters')
    .addOption(
      new Option('--os <release>', 'with --sd: of which Raspberry Pi OS the card is')
        .choices(['auto', 'trixie', 'bookworm'])
        .default('auto'),
    )
    .option('--release-key <file>', 'with --ota: the key that signs (default: release.key)')
    .option('--downgrade', 'with --ota: allow an older version than the one that runs')
    .option('--abort', 'with --ota: cancel the update that is under way')
    .option('--firmware <name>', 'with --arduino: roost, standard or a HEX file', parseFirmware)
    .option(
      '--force',
      'also replace another member, settings of others on a card, or unknown firmware',
    )
    .option('--json', 'print the result as JSON')
    .addHelpText('after', HELP)
    .action(async (id, { wait: waitMs, ...options }) => {
      await (await import('./action.ts')).run({ id, waitMs, set: [], ...options });
    });
}

function parseFirmware(text: string): string {
  if (text === 'roost' || text === 'standard' || text.endsWith('.hex')) return text;
  throw new InvalidArgumentError('Write roost, standard, or the path of a .hex file.');
}
