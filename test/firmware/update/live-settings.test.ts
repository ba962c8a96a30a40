import { generateKeyPairSync } from 'node:crypto';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { isSettingsUpdate, type SettingsUpdate } from '../../../firmware/update/live-settings.ts';
import { readOrder, readSettingsUpdate, signSettings } from '../../../firmware/update/order.ts';
import { SEED } from '../../support/seed.ts';

const { privateKey, publicKey } = generateKeyPairSync('ed25519');
const UPDATE: SettingsUpdate = {
  stamp: 'abc-0',
  serial: 1,
  settings: {
    levels: { requestBelow: 30, chargeTo: 90, criticalBelow: 10 },
    schedule: [{ from: '22:00', to: '6:00', days: ['mon'], chargeTo: 100, park: true }],
    names: [['r1', 'Rover']],
  },
};

test('settings are accepted only unchanged, with the trusted key, and never as an update', () => {
  const { text } = signSettings(UPDATE, privateKey);
  expect(readSettingsUpdate(Buffer.from(text), publicKey)).toMatchObject({ value: UPDATE });
  for (const result of [
    readSettingsUpdate(Buffer.from(text.replace('90', '40')), publicKey),
    readSettingsUpdate(Buffer.from(text), generateKeyPairSync('ed25519').publicKey),
    readOrder(Buffer.from(text), publicKey),
  ])
    expect(result).toMatch(/not signed/);
});

test('a value of the wrong type is rejected at any position', async () => {
  let positions = 0;
  JSON.stringify(UPDATE, (_key, value) => {
    positions += 1;
    return value;
  });
  const typeOf = (value: unknown): string => Object.prototype.toString.call(value);
  await fc.assert(
    fc.property(fc.nat(positions - 1), fc.jsonValue(), (position, wrong) => {
      let at = 0;
      const text = JSON.stringify(UPDATE, (_key, value) => {
        if (at++ !== position) return value;
        fc.pre(typeOf(value) !== typeOf(wrong));
        return wrong;
      });
      expect(isSettingsUpdate(JSON.parse(text))).toBe(false);
    }),
    { seed: SEED, numRuns: 1000 },
  );
});
