/**
 * The tables of emulated radio modules. A module with its own driver is one row in `FAMILIES`. A
 * transparent module needs a row in `COMMAND_SETS` only if its commands are emulated.
 */
import type { SharedProfile } from '../../../../src/radio/profile.ts';
import type { ModulePorts, RadioModule } from '../module.ts';
import { packetBytesOf } from '../module-air.ts';
import { Hc12Commander } from './hc12.ts';
import { ReyaxModule } from './reyax.ts';
import { SikCommander } from './sik.ts';
import { type Commander, plainCommander, TransparentModule } from './transparent.ts';
import { XbeeModule } from './xbee.ts';

/** The serial number of the first emulated XBee. */
const FIRST_SERIAL = 0x4052_0000;

interface CommandSet {
  /** Command mode is entered through the data stream, so it works on a pty, which has no pins. */
  readonly isInBand?: true;
  create(ports: ModulePorts, baud: number): Commander;
}

/** The command sets of transparent modules, by the value of `module:` in swarm.yaml. */
const COMMAND_SETS = {
  none: { create: (_, baud) => plainCommander(baud) },
  hc12: { create: (ports, baud) => new Hc12Commander(ports, baud) },
  sik: { create: (ports, baud) => new SikCommander(ports, baud), isInBand: true },
} satisfies Record<string, CommandSet>;

export type Commands = keyof typeof COMMAND_SETS;

interface ModuleOptions {
  readonly commands: Commands;
  /** The initial baud rate of the UART. */
  readonly baud: number;
  readonly profile: SharedProfile;
}

type ModuleFactory = (options: ModuleOptions, ports: ModulePorts, station: number) => RadioModule;

/** The emulated modules, by the value of `driver:` in swarm.yaml. */
const FAMILIES = {
  transparent: ({ commands, baud, profile }, ports) =>
    new TransparentModule({
      ports,
      packetBytes: packetBytesOf(profile),
      commander: COMMAND_SETS[commands].create(ports, baud),
    }),
  reyax: ({ baud }, ports) => new ReyaxModule(ports, baud),
  xbee: ({ baud }, ports, station) => new XbeeModule(ports, FIRST_SERIAL + station, baud),
} satisfies Record<string, ModuleFactory>;

export type Family = keyof typeof FAMILIES;

interface ModuleChoice extends ModuleOptions {
  readonly family: Family;
}

export function makeModule(choice: ModuleChoice, ports: ModulePorts, station: number): RadioModule {
  return FAMILIES[choice.family](choice, ports, station);
}

/** The command set that a transparent module of this name offers on a pty. */
export function ptyCommandsOf(name: string): Commands {
  const sets: Readonly<Record<string, CommandSet>> = COMMAND_SETS;
  return sets[name]?.isInBand ? (name as Commands) : 'none';
}
