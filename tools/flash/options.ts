/** Arguments, options and help of `roost flash`. */

import { type Command, InvalidArgumentError, Option } from 'commander';
import { commaSeparated, duration } from '../cli/arguments.ts';
import { leadHelpWith } from '../cli/help.ts';
import { addRepairOptions, addSwarmOptions } from '../cli/shared-options.ts';

const HELP = `
If the member does not pass its health check within --wait, the board rolls back automatically. It keeps the last two releases.`;

const LEAD = {
  examples: [
    'roost flash --all',
    'roost flash r3 --logs',
    'roost flash r3 --ssh pi@r3.local',
    'roost flash r3 --sd /media/you/bootfs --wifi barn --country DE',
    'roost flash r3 --ota',
    'roost flash --arduino /dev/ttyACM0',
  ],
  common: ['--all', '--dry-run', '--without', '--logs', '--status', '--rollback', '--verbose'],
};

export function addFlashCommand(program: Command): void {
  const command = addSwarmOptions(program.command('flash'))
    .description('install or update the firmware on a board')
    .argument('[id]', 'ID of a robot or pad in the swarm file')
    .option(
      '--ssh <address>',
      "flash over SSH to user@host; %id is replaced with the member's ID (default: the ssh setting)",
    )
    .option('--sd <folder>', 'write to the mounted boot partition of a Raspberry Pi OS card')
    .option('--ota', 'update a running member over MQTT')
    .option('--arduino <port>', 'flash the Arduino on this serial port')
    .option('--here', 'install on this machine')
    .option('--image <file>', 'use this package from roost build instead of building one')
    .option('--all', 'apply the swarm file to all members, one at a time')
    .option('--without <ids>', 'with --all: skip these members (comma-separated)', commaSeparated)
    .option('--dry-run', 'show what would be done without changing anything')
    .option(
      '--yes',
      'confirm removals, uninstalling, doubtful program files, and undoing newer changes on the boards',
    )
    .addOption(
      new Option('--logs', "follow the program's output after the update, until Ctrl-C").conflicts([
        'all',
        'sd',
        'arduino',
        'status',
        'uninstall',
        'dryRun',
        'abort',
        'json',
      ]),
    )
    .option('--rollback', 'roll back to the previous deployment')
    .option('--status', 'show what is installed on the board')
    .addOption(
      new Option(
        '--uninstall',
        'remove Roost from the board, but keep its state and data',
      ).conflicts(['sd', 'ota', 'arduino', 'status', 'rollback']),
    )
    .addOption(
      new Option('--wait <time>', 'time allowed for the member to pass its health check')
        .argParser(duration('90s or 5min'))
        .default(60_000, '1m'),
    )
    .option('--monitor', 'also run the monitor on this board')
    .option('--no-monitor', 'stop running the monitor on this board')
    .option(
      '--host <name>',
      'with --sd: hostname (default: from the ssh or radio.udp setting, or the ID)',
    )
    .option(
      '--user <name>',
      'with --sd: login user to create, which otherwise comes from the ssh setting',
      'roost-admin',
    )
    .option(
      '--ssh-key <file>',
      'with --sd: SSH public key to authorize (default: your key in ~/.ssh)',
    )
    .option('--wifi <network>', 'with --sd: name of the Wi-Fi network to join')
    .option(
      '--wifi-password-file <file>',
      'with --sd: read the Wi-Fi password from this file (- for stdin) instead of prompting',
    )
    .option('--country <code>', 'with --sd: two-letter country code for Wi-Fi regulations')
    .addOption(
      new Option('--os <release>', 'with --sd: Raspberry Pi OS release on the card')
        .choices(['auto', 'trixie', 'bookworm'])
        .default('auto'),
    )
    .option(
      '--release-key <file>',
      'with --ota: private key that signs the update (default: release.key)',
    )
    .option('--downgrade', 'with --ota: allow a version older than the running one')
    .option('--abort', 'with --ota: cancel the update in progress')
    .option(
      '--firmware <name>',
      'with --arduino: firmware to write (roost, standard or a HEX file)',
      parseFirmware,
    )
    .option(
      '--force',
      "overwrite another member's board, existing SD card settings or unknown Arduino firmware; uninstall even if that blocks a pad",
    )
    .option('--verbose', 'print each step, with release and deployment numbers')
    .option('--json', 'print the result as JSON')
    .addHelpText('after', HELP)
    .action(async (id, { wait: waitMs, ...options }) => {
      const user = command.getOptionValueSource('user') === 'default' ? undefined : options.user;
      await (await import('./action.ts')).run({ id, waitMs, ...options, user });
    });
  leadHelpWith(addRepairOptions(command), LEAD);
}

function parseFirmware(text: string): string {
  if (text === 'roost' || text === 'standard' || text.endsWith('.hex')) return text;
  throw new InvalidArgumentError('Use roost, standard, or the path of a .hex file.');
}
