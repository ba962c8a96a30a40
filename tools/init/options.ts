/** Arguments, options and help of `roost init`. */

import { type Command, Option } from 'commander';
import { MAX_PADS, MAX_ROBOTS } from '../../src/protocol/index.ts';
import { bodySpeed, brokerUrl, wholeNumber } from '../cli/arguments.ts';
import { leadHelpWith } from '../cli/help.ts';
import { guardOption } from '../cli/shared-options.ts';
import { hasBoardFiles, NEW_BOARDS, NEW_RADIOS, suitsHubGuard } from './new-swarm.ts';
import { ROVER_LIMITS } from './own-program.ts';

/** A later template overrides earlier values, as scripts expect, unless they name their members. */
function addAddresses(text: string, earlier?: string): string {
  const isTemplate = text.includes('%id') && !text.includes('=');
  if (earlier === undefined || (isTemplate && !earlier.includes('='))) return text;
  return `${earlier},${text}`;
}

const HELP = `
Existing files are never overwritten. With -c, --mosquitto adds only what is missing, such as users for new robots.`;

const LEAD = {
  examples: [
    'roost init orchard --speed 600',
    'roost init --robots 2 --board program --hub p1 --ssh pi@%id.local',
    'roost init --robots 1 --board typescript --hub p1 --ssh r1=pi@10.0.0.5,p1=pi@10.0.0.6',
    'roost init orchard --board johnny-five --hub p1 --ssh pi@%id.local',
    'roost init orchard --radio udp --broker mqtt://hub.local:1883',
    'roost init -c swarm.yaml --mosquitto broker',
  ],
  common: ['--robots', '--pads', '--board', '--hub', '--ssh', '--speed'],
};

/** A TurtleBot 4 spends almost half of its time on the dock. */
const TURTLEBOTS_PER_PAD = 2;

export function addInitCommand(program: Command): void {
  const command = program
    .command('init')
    .description('create a swarm file, its schema and a key')
    .argument('[folder]', 'directory for the new files', '.')
    .option('--swarm <name>', 'name of the swarm (default: the directory name)')
    .option(
      '--robots <number>',
      `number of robots; ${TURTLEBOTS_PER_PAD} for johnny-five, and for TurtleBots with one pad; one per pad for shuttles`,
      wholeNumber(1, MAX_ROBOTS),
      3,
    )
    .option(
      '--pads <number>',
      'number of charging pads; one per robot for shuttles',
      wholeNumber(1, MAX_PADS),
      1,
    )
    .addOption(guardOption('; with --hub p1, unwired pads get hub'))
    .addOption(
      new Option(
        '--board <kind>',
        'hardware of the robots and pads: simulated (virtual), your own program in Python (program) or TypeScript, a rover with an Arduino (johnny-five), a TurtleBot 4, or a shuttle on a track of its own (uno, pi)',
      )
        .choices(NEW_BOARDS)
        .default('virtual'),
    )
    .option(
      '--speed <factor>',
      'run simulated robots this many times faster than real time, for example 600 (with a program, all robots except r1 are then simulated)',
      bodySpeed,
    )
    .option('--hub <id>', 'member whose board runs a secured broker and the monitor, such as p1')
    .option(
      '--ssh <address>',
      "SSH address of the boards; %id is replaced with the member's ID. Or a list of ID=ADDRESS (comma-separated or repeated)",
      addAddresses,
    )
    .option('--broker <url>', 'URL of the MQTT broker (default: mqtt://localhost:1883)', brokerUrl)
    .addOption(
      new Option(
        '--radio <kind>',
        'how members communicate: through an MQTT broker, directly over UDP, or with a radio module (udp with --broker uses both links)',
      )
        .choices(NEW_RADIOS)
        .default('mqtt'),
    )
    .option(
      '--mosquitto <folder>',
      'also generate a Mosquitto configuration in this directory, with TLS, a user for each member and an access control list',
    )
    .option(
      '-c, --config <file>',
      'existing swarm file to generate the broker for (requires --mosquitto)',
    )
    .addHelpText('after', HELP)
    .action(async (folder, options) => {
      const limits: Record<string, number> = {
        turtlebot4: TURTLEBOTS_PER_PAD * options.pads,
        'johnny-five': ROVER_LIMITS.robots,
      };
      const isDefault = (name: string): boolean => command.getOptionValueSource(name) === 'default';
      const hasShuttles = hasBoardFiles(options.board);
      const usual = hasShuttles
        ? options.pads
        : Math.min(options.robots, limits[options.board] ?? MAX_ROBOTS);
      const robots = isDefault('robots') ? usual : options.robots;
      const pads = hasShuttles && isDefault('pads') ? Math.min(robots, MAX_PADS) : options.pads;
      const guard = isDefault('guard') && suitsHubGuard(options) ? 'hub' : options.guard;
      await (await import('./action.ts')).run({ folder, ...options, robots, pads, guard });
    });
  leadHelpWith(command, LEAD);
}
