/** Arguments, options and help of `roost init`. */

import { type Command, Option } from 'commander';
import { MAX_PADS, MAX_ROBOTS } from '../../../src/protocol/index.ts';
import { bodySpeed, brokerUrl, wholeNumber } from '../../arguments.ts';
import { guardOption } from '../../shared-options.ts';
import { NEW_BOARDS, NEW_RADIOS } from './new-swarm.ts';

const HELP = `
Existing files are never overwritten. With -c, --mosquitto adds what is missing, such as the users of new robots.

  roost init orchard --speed 600
  roost init orchard --board typescript
  roost init orchard --radio udp
  roost init orchard --radio udp --broker mqtt://hub.local:1883
  roost init orchard --mosquitto orchard/broker --broker mqtts://hub.local:8883
  roost init -c swarm.yaml --mosquitto broker`;

export function addInitCommand(program: Command): void {
  program
    .command('init')
    .description('write the files of a new swarm: swarm.yaml, its schema and a key')
    .argument('[folder]', 'where to write them', '.')
    .option('--swarm <name>', 'name of the swarm (default: that of the folder)')
    .option('--robots <number>', 'how many robots', wholeNumber(1, MAX_ROBOTS), 3)
    .option('--pads <number>', 'how many charging pads', wholeNumber(1, MAX_PADS), 1)
    .addOption(guardOption('who lets robots onto a pad: its controller, or the robots themselves'))
    .addOption(
      new Option(
        '--board <kind>',
        'what robots and pads run on: simulated, an Arduino, a Raspberry Pi, or your own program in Python (program) or TypeScript',
      )
        .choices(NEW_BOARDS)
        .default('virtual'),
    )
    .option(
      '--speed <factor>',
      'how many times faster than real ones simulated robots live, say 600',
      bodySpeed,
    )
    .option('--broker <url>', 'the MQTT broker (default: mqtt://localhost:1883)', brokerUrl)
    .addOption(
      new Option(
        '--radio <kind>',
        'how members communicate: through a broker, directly over UDP, or by a radio module; udp with --broker uses both links',
      )
        .choices(NEW_RADIOS)
        .default('mqtt'),
    )
    .option(
      '--mosquitto <folder>',
      'also write the files for a Mosquitto broker: TLS, a user for each member, access rights',
    )
    .option('-c, --config <file>', 'with --mosquitto: an existing swarm file')
    .addHelpText('after', HELP)
    .action(async (folder, options) => {
      (await import('./action.ts')).run({ folder, ...options });
    });
}
