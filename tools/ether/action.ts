/**
 * `roost ether`: a virtual radio channel made of ptys. Members run their real firmware, each on its
 * own virtual serial port, and frames behave as on the radio of the swarm's timing profile.
 */

import { loadSwarm, type SwarmConfig, serialLink } from '../../firmware/config/index.ts';
import { realTimeline } from '../../firmware/index.ts';
import { type SerialConfig, transportOf } from '../../firmware/radio/index.ts';
import {
  type Commands,
  EtherEmulator,
  type EtherEmulatorEvent,
  jsonLine,
  type Port,
  ptyCommandsOf,
  textLine,
} from '../../sim/emulators/ether/index.ts';
import { hasController, listedPads, listedRobots } from '../../src/protocol/index.ts';
import type { SharedProfile } from '../../src/radio/profile.ts';
import { RADIO_PROFILES } from '../../src/radio/profiles.ts';
import { runUntilQuit } from '../cli/emulator.ts';
import { EXIT, ExitError, usageError } from '../cli/errors.ts';
import type { SwarmOptions } from '../cli/shared-options.ts';
import { ADMINISTRATOR_PORT } from '../keys/zone-radio.ts';

interface EtherCommand extends SwarmOptions {
  /** One of SHARED_RADIOS. Defaults to the radio of the swarm's timing profile. */
  readonly radio?: string | undefined;
  readonly seed: number;
  /** Percentage of deliveries that are lost at random. */
  readonly loss: number;
}

/** Radios that share one channel. Point-to-point links need no ether. */
export const SHARED_RADIOS: readonly string[] = Object.entries(RADIO_PROFILES).flatMap(
  ([name, { medium }]) => (medium === 'shared' ? [name] : []),
);

export async function run(command: EtherCommand): Promise<void> {
  const config = loadSwarm(command.config, { set: command.set });
  const serial = serialOf(config);
  const ports = portsOf(stationsOf(config), serial.path);
  const timeline = realTimeline();
  const { nowMs: startMs } = timeline;
  const names = ports.map(({ id }) => id);
  const line = command.json ? jsonLine : textLine;
  const printEvent = (event: EtherEmulatorEvent) => {
    process.stdout.write(`${line(event, timeline.nowMs - startMs, names)}\n`);
  };
  const open = () =>
    EtherEmulator.open({
      ports,
      profile: profileOf(command.radio, config.timingProfile),
      family: serial.driver,
      commands: commandsOf(serial),
      baud: serial.baud,
      seed: command.seed,
      loss: command.loss / 100,
      timeline,
      onEvent: printEvent,
    });
  const emulator = await runUntilQuit(open, `ether: ${ports.length} ports ready`);
  emulator.destroy();
  printEvent({ event: 'end', statistics: emulator.statistics() });
  timeline.close();
  process.exit(EXIT.done);
}

/** One port per member. `%id` in the path is replaced by the member's id. */
export function portsOf(members: readonly string[], path: string): Port[] {
  const ports = members.map((id) => ({ id, path: path.replaceAll('%id', id) }));
  if (ports.length > 1 && ports[0]!.path === ports[1]!.path) {
    throw new ExitError(
      `all ${ports.length} virtual radios would share the port ${path}; add %id to radio.serial.path, for ` +
        'example /tmp/roost/%id',
      EXIT.config,
    );
  }
  return ports;
}

function serialOf({ file, links }: SwarmConfig): SerialConfig {
  const serial = serialLink(links)?.serial;
  if (serial !== undefined) return serial;
  const used = [...new Set(links.map((link) => transportOf(link).title))].join(' and ');
  throw new ExitError(
    `${file}: the swarm has no serial radio to simulate, only ${used}; set radio to ` +
      '{ serial: { driver: transparent, path: /tmp/roost/%id } }, or add that to its list of links',
    EXIT.config,
  );
}

/** All robots, all pads with a controller, and the administrator, who sends keys. */
function stationsOf({ roster }: SwarmConfig): string[] {
  const pads = listedPads(roster).filter(hasController);
  return [...[...listedRobots(roster), ...pads].map(({ id }) => id), ADMINISTRATOR_PORT];
}

function profileOf(asked: string | undefined, timing: string): SharedProfile {
  const name = asked ?? timing;
  const profile = Object.entries(RADIO_PROFILES).find(([known]) => known === name)?.[1];
  if (profile?.medium === 'shared') return profile;
  const known = SHARED_RADIOS.join(', ');
  if (asked !== undefined) {
    throw usageError(`unknown radio profile '${asked}' for --radio; use one of ${known}`);
  }
  throw new ExitError(
    `the timing profile ${timing} does not describe a shared radio channel; set timing to one of ${known}, ` +
      'or select a profile with --radio',
    EXIT.config,
  );
}

/** Only SiK modems take commands over the UART. An HC-12 needs its SET pin, which a pty lacks. */
function commandsOf(serial: SerialConfig): Commands {
  return serial.driver === 'transparent' ? ptyCommandsOf(serial.module.kind) : 'none';
}
