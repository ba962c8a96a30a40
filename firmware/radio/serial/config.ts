/** The resolved configuration of a serial radio, derived from the records in modules.ts. */

import type { MODULES, ModuleName, TransparentName } from './modules.ts';
import type { TransparentConfig } from './transparent.ts';

type ConfigOf<Name extends ModuleName> = ReturnType<(typeof MODULES)[Name]['configOf']>;

export type TransparentModule = ConfigOf<TransparentName>['module'];

/** A module setting that is null is absent from the file, and the module keeps its own value. */
export type SerialConfig =
  TransparentConfig<TransparentModule> | ConfigOf<Exclude<ModuleName, TransparentName>>;
