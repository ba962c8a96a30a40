/** The settings of the serial transport. Only the configuration loader imports this file. */

import { DEFAULT_PROFILE } from '../settings/defaults.ts';
import { isMapping } from '../settings/path.ts';
import type { LinkConfigs } from '../settings/swarm-config.ts';
import { defaultTimingOf } from './serial/modules.ts';
import { type SerialFile, serialConfigOf, serialSchema } from './serial/schema.ts';
import { settingWarningsOf } from './serial/validation.ts';
import type { TransportSettings } from './transport.ts';

export const serialSettings: TransportSettings<LinkConfigs['serial'], SerialFile> = {
  schema: serialSchema,
  paths: [['path']],
  defaultProfile: (written) =>
    isMapping(written) ? defaultTimingOf(written as SerialFile) : DEFAULT_PROFILE,
  warnings: (written, path) =>
    settingWarningsOf(written).map(({ key, what, fix }) => {
      return { path: [...path, key], what, fix };
    }),
  resolve(written, resolvePath) {
    const config = serialConfigOf(written);
    const { dutyPercent } = written;
    return {
      serial: { ...config, path: resolvePath(config.path) },
      dutyShare: dutyPercent === undefined ? null : dutyPercent / 100,
    };
  },
};
