import { expect, test } from 'vitest';
import lock from '../../../../package-lock.json' with { type: 'json' };
import { GPIO, RUNTIMES } from '../../../../tools/release/build/pins.ts';

const { '': root, ...locked } = lock.packages;

test('the pins are the optional dependencies, as package-lock.json has them', () => {
  const pins = [GPIO, ...Object.values(RUNTIMES)];
  expect(pins.map(({ name }) => name).sort()).toEqual(Object.keys(root.optionalDependencies));
  for (const { name, version, integrity, license } of pins)
    expect(locked).toMatchObject({ [`node_modules/${name}`]: { version, integrity, license } });
});
