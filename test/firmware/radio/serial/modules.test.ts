/** The rules that every row of the module table must follow, and that its types cannot express. */

import { expect, test } from 'vitest';
import type { Setting } from '../../../../firmware/radio/serial/module-kind.ts';
import {
  defaultTimingOf,
  MODULE_NAMES,
  MODULES,
  type ModuleSelector,
  moduleOf,
  selectorOf,
} from '../../../../firmware/radio/serial/modules.ts';
import { serialConfigOf, serialSchema } from '../../../../firmware/radio/serial/schema.ts';

test.each(MODULE_NAMES)('a file that selects %s resolves to its record', (name) => {
  const file = serialSchema.parse({ ...selectorOf(name), path: '/dev/ttyUSB0' });
  expect(moduleOf(serialConfigOf(file))).toBe(MODULES[name]);
  expect(defaultTimingOf(file)).toBeDefined();
});

test('modules that share a setting differ only in its limit', () => {
  const first = new Map<string, Setting>();
  for (const { settings } of Object.values(MODULES)) {
    for (const [key, { limit: _, ...setting }] of Object.entries<Setting>(settings)) {
      if (!first.has(key)) first.set(key, setting);
      expect(setting, key).toEqual(first.get(key));
    }
  }
});

test.each([{ driver: 'hc12' }, { driver: 'serial' }, { driver: 'transparent', module: 'xbee' }])(
  '%j has no default timing',
  (file) => expect(defaultTimingOf(file as ModuleSelector)).toBeUndefined(),
);
