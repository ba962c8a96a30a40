/** A robot's battery facts and the end of its charge, from a radio report to the view. */
import { expect, test } from 'vitest';
import { Ingest } from '../../../monitor/ingest/ingest.ts';
import { ReportCodec } from '../../../src/wire/report.ts';
import { packState } from '../../../src/wire/report-fields.ts';
import { P1, R3, ROSTER } from '../../firmware/telemetry/gateway/reports/stage.ts';
import { START_MS, Stage } from './stage.ts';

const batteryFacts = {
  gauge: 'voltage',
  gaugeFrom: 'file',
  statedChargeSeconds: 5700,
  estimatedChargeSeconds: 6000,
  fullPercent: 88,
};
const PACKED = { b: [0, 0, 600, 5700, 6000, 88] };
const CHARGING = { phase: 'charging', chargeSecondsLeft: 600 };

function viewOf(state: object) {
  const payload = Buffer.from(JSON.stringify({ v: 1, phase: 'charging', ...state }));
  const telemetry = new Ingest({ swarm: 'orchard' }).take(
    'roost/orchard/robots/r1/state',
    payload,
    false,
  );
  return new Stage().feed(telemetry!).view.robots.r1!;
}

test('all fields together add 16 bytes to a radio report', () => {
  const codec = new ReportCodec(ROSTER);
  const bytes = (fields = {}) =>
    codec.encode({ what: 'state', gateway: P1, fields: [fields] })!.length;
  expect(packState(ROSTER, R3, { batteryFacts, chargeSecondsLeft: 600 })).toEqual(PACKED);
  expect(bytes(PACKED) - bytes()).toBe(16);
});

test('a robot with unusable battery facts is still monitored', () => {
  const { phase, batteryFacts } = viewOf({ batteryFacts: { gauge: 'later' } });
  expect([phase, batteryFacts]).toEqual(['charging', undefined]);
});

test('a repeated state does not postpone the end of a charge', () => {
  const stage = new Stage().state('r1', CHARGING).at(30).state('r1', CHARGING);
  expect(stage.view.robots.r1!.chargeEndsAtMs).toBe(START_MS + 600_000);
});

test.each<[string, (stage: Stage) => Stage]>([
  ['its state is retained', (stage) => stage.state('r1', CHARGING, true)],
  ['it is offline', (stage) => stage.offline('r1')],
  ['it leaves', (stage) => stage.event('r1', 'body', { phase: 'leaving' })],
])("the end of a robot's charge is unknown if %s", (_, change) => {
  expect(change(new Stage().state('r1', CHARGING)).view.robots.r1).not.toHaveProperty(
    'chargeEndsAtMs',
  );
});
