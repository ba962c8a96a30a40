/**
 * The table of serial radio modules. The schema, validation, warnings and drivers are all derived
 * from these records (module-kind.ts). A new module is one record and one row here.
 */

import type { TimingProfile } from '../../../src/radio/timing.ts';
import { E22 } from './e22.ts';
import { E32 } from './e32.ts';
import { HC12 } from './hc12.ts';
import type { ModuleKind, PortConfig, PortFile } from './module-kind.ts';
import { REYAX } from './reyax.ts';
import { SIK } from './sik.ts';
import { PLAIN, type TransparentConfig } from './transparent.ts';
import { XBEE } from './xbee.ts';

/** The key is the value of `module:` for a transparent module, and of `driver:` for any other. */
export const MODULES = {
  plain: PLAIN,
  hc12: HC12,
  e22: E22,
  e32: E32,
  sik: SIK,
  reyax: REYAX,
  xbee: XBEE,
};

type Modules = typeof MODULES;
export type ModuleName = keyof Modules;
export type TransparentName = {
  [Name in ModuleName]: Modules[Name]['driver'] extends 'transparent' ? Name : never;
}[ModuleName];

type ConfigOf<Name extends ModuleName> = ReturnType<(typeof MODULES)[Name]['configOf']>;

export type TransparentModule = ConfigOf<TransparentName>['module'];

/** A module setting that is null is absent from the file, and the module keeps its own value. */
export type SerialConfig =
  TransparentConfig<TransparentModule> | ConfigOf<Exclude<ModuleName, TransparentName>>;

/** The keys of `radio.serial` that select a module. */
export interface ModuleSelector {
  readonly driver: Modules[ModuleName]['driver'];
  readonly module?: TransparentName | undefined;
}

export const MODULE_NAMES = Object.keys(MODULES) as ModuleName[];

export function isTransparent(name: ModuleName): name is TransparentName {
  return MODULES[name].driver === 'transparent';
}

/** Erases the record's own types, which the compiler cannot correlate with a file or a config. */
function recordOf(name: ModuleName): ModuleKind<PortConfig> {
  return MODULES[name] as unknown as ModuleKind<PortConfig>;
}

/** The record that a validated file selects. */
export function moduleOfFile({ driver, module = 'plain' }: ModuleSelector): ModuleKind<PortConfig> {
  return recordOf(driver === 'transparent' ? module : driver);
}

/** The record of a resolved configuration. Pass only that configuration to its functions. */
export function moduleOf(
  config:
    | { readonly driver: 'transparent'; readonly module: { readonly kind: TransparentName } }
    | { readonly driver: Exclude<ModuleName, TransparentName> },
): ModuleKind<PortConfig> {
  return recordOf(config.driver === 'transparent' ? config.module.kind : config.driver);
}

/** The keys that select this module in a file. */
export function selectorOf(name: ModuleName): ModuleSelector {
  return isTransparent(name) ? { driver: 'transparent', module: name } : { driver: name };
}

/** The default timing profile. Undefined if `file` is not validated yet and selects no module. */
export function defaultTimingOf(file: ModuleSelector & PortFile): TimingProfile | undefined {
  const name = file.driver === 'transparent' ? (file.module ?? 'plain') : file.driver;
  if (!MODULE_NAMES.includes(name) || MODULES[name].driver !== file.driver) return undefined;
  return recordOf(name).defaultTiming(file);
}
