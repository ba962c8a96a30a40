// Whose updates members take: what the swarm file may say about it.

import { expect, test } from 'vitest';
import { complaints, withLines } from './complaint.ts';

const { complaint, errorOf } = complaints();

const TELEMETRY = 'telemetry: { mqtt: "mqtt://localhost:1883" }';
const GOOD = 'ed25519:MFYMDspwGJYFxLmQtWMEm7kwz5c2ZHM0pEqUQg2MsOY=';
const withUpdate = (key: string, telemetry = TELEMETRY) =>
  withLines({ telemetry, x: `update: { publicKey: "${key}" }` });

test('a valid public key is accepted', () => {
  expect(complaint(withUpdate(GOOD))).toBe('nothing');
});

test('an invalid or missing public key is rejected', () => {
  expect(
    complaint(withUpdate('MFYMDspwGJYFxLmQtWMEm7kwz5c2ZHM0pEqUQg2MsOY=')),
  ).toMatchInlineSnapshot(
    `"swarm.yaml:11:22: invalid value for update.publicKey: a secret key (not shown); use the ed25519:... value that roost keygen --release printed"`,
  );
  expect(errorOf({ telemetry: TELEMETRY, x: 'update: {}' })).toMatch(/publicKey/);
});

test('update is rejected without a telemetry broker', () => {
  expect(complaint(withUpdate(GOOD, 'telemetry:'))).toMatchInlineSnapshot(
    `"swarm.yaml:11:1: updates over MQTT require a telemetry broker; add telemetry: { mqtt: ... }, or remove update"`,
  );
});
