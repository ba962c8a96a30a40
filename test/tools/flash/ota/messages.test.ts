/** The messages of an update over MQTT. test/integration/processes/flash-ota.test.ts shows when they appear. */

import { expect, test } from 'vitest';
import {
  describePhase,
  otherCommandText,
  skippedProgramText,
  smallerChunksText,
  throwUnlessGood,
  withheldProgramText,
} from '../../../../tools/flash/ota/send-update.ts';
import { offlineText } from '../../../../tools/flash/ota/update-connection.ts';
import type { FlashError } from '../../../../tools/shell/flash-error.ts';

test('the intermediate phases have progress lines', () => {
  const phases = ['receiving', 'checking', 'trial'] as const;
  expect(phases.map((phase) => describePhase(phase, {}))).toMatchInlineSnapshot(`
    [
      null,
      "download complete; verifying the update",
      "starting the new release and running the health check",
    ]
  `);
});

test('each failed outcome has a kind and a message', () => {
  const outcomes = (['good', 'refused', 'rolled-back', 'aborted'] as const).map((phase) => {
    try {
      return throwUnlessGood({ phase, bytes: 1, totalBytes: 2, message: 'REASON' }, 'r1');
    } catch (error) {
      return `${(error as FlashError).kind}: ${(error as FlashError).message}`;
    }
  });
  expect(outcomes).toMatchInlineSnapshot(`
    [
      undefined,
      "refused: r1 rejected the update: REASON; it is still running the previous version",
      "rolled-back: r1 failed its health check and rolled back to the previous version: REASON",
      "refused: the update of r1 was canceled by another client",
    ]
  `);
});

test('obstacles name the member or the limit', () => {
  expect([
    offlineText('r1'),
    smallerChunksText(3900),
    skippedProgramText('r1', 'REASON'),
    withheldProgramText(otherCommandText('r1')),
  ]).toMatchInlineSnapshot(`
    [
      "r1 is offline; start it, or flash it over SSH",
      "the broker limits messages to about 3900 bytes; using smaller chunks",
      "skipping the program of r1: REASON",
      "the program was not sent: the swarm file on r1 starts a different command than yours, and cannot be updated over MQTT; flash the board over SSH or with an SD card",
    ]
  `);
});
