/**
 * The tables of emulated radio modules. A module with its own driver is one row in `FAMILIES`. A
 * transparent module needs a row in `COMMAND_SETS` only if its commands are emulated.
 */
import type { SharedProfile } from '../../../../src/radio/profile.ts';
import { type ModulePorts, packetBytesOf, type RadioModule } from '../module.ts';
import { ReyaxModule } from './reyax.ts';
import { SikCommander } from './sik.ts';
import { type Commander, plainCommander, TransparentModule } from './transparent.ts';
import { XbeeModule } from './xbee.ts';

/** The serial number of the first emulated XBee. */
const FIRST_SERIAL = 0x4052_0000;

/**
 * The command sets of transparent modules, by the value of `module:` in swarm.yaml. Command mode must
 * be entered through the data stream, because a pty has no pins such as the SET pin of an HC-12.
 */
const COMMAND_SETS = {
  none: (_, baud) => plainCommander(baud),
  sik: (ports, baud) => new SikCommander(ports, baud),
} satisfies Record<string, (ports: ModulePorts, baud: number) => Commander>;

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
      commander: COMMAND_SETS[commands](ports, baud),
    }),
  reyax: ({ baud }, ports) => new ReyaxModule(ports, baud),
  xbee: ({ baud }, ports, station) => new XbeeModule(ports, FIRST_SERIAL + station, baud),
} satisfies Record<string, ModuleFactory>;

export type Family = keyof typeof FAMILIES;

export interface ModuleChoice extends ModuleOptions {
  readonly family: Family;
}

export function makeModule(choice: ModuleChoice, ports: ModulePorts, station: number): RadioModule {
  return FAMILIES[choice.family](choice, ports, station);
}

/** The command set that a transparent module of this name offers on a pty. */
export function ptyCommandsOf(name: string): Commands {
  return Object.hasOwn(COMMAND_SETS, name) ? (name as Commands) : 'none';
}
