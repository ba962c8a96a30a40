import { expect, test } from 'vitest';
import { readBridge } from '../../../monitor/ingest/state.ts';
import { Stage } from './stage.ts';

const DOWN = { up: false, reason: 'the login was refused' };
const NO_PLUG = {
  fault: 'the plug does not respond; check its power',
  faultCode: 'plug-unavailable',
};

function withBridgeDown(unbridgedPlugs = new Set<string>()): Stage {
  const stage = new Stage({ unbridgedPlugs }).online('r1', 'r2', 'r3', 'p1');
  for (const id of ['r1', 'r2', 'r3', 'p1']) stage.state(id, {});
  stage.fold.setMonitor({ bridge: DOWN });
  return stage.at(0.25);
}

test('a bridge that stays down for 20 s raises an alarm, which ends with the outage', () => {
  const stage = withBridgeDown();
  expect(stage.at(19).view.alarms).toEqual([]);
  expect(stage.at(21).view.alarms).toMatchObject([
    { code: 'bridge-down', severity: 'warning', text: expect.stringContaining(DOWN.reason) },
  ]);
  stage.fold.setMonitor({ bridge: { up: true, reason: null } });
  expect(stage.at(25).view.alarms).toEqual([]);
});

test('a plug behind that bridge is not blamed', () => {
  const stage = withBridgeDown().state('p1', NO_PLUG);
  expect(stage.at(19).view.alarms).toEqual([]);
  const { alarms } = stage.at(21).view;
  expect(alarms).toMatchObject([
    { code: 'bridge-down', severity: 'critical' },
    { code: 'plug-unavailable', causedBy: 'bridge-down' },
  ]);
  expect(JSON.stringify(alarms)).not.toContain('power');
});

test('a plug with a separate broker has a separate alarm', () => {
  const { alarms } = withBridgeDown(new Set(['p1']))
    .state('p1', NO_PLUG)
    .at(21).view;
  expect(alarms.map(({ causedBy }) => causedBy)).toEqual([undefined, undefined]);
});

test("top reads the bridge from the monitor's view, and ignores anything else", () => {
  const read = (text: string) => readBridge(Buffer.from(text));
  expect(read(JSON.stringify(withBridgeDown().view))).toEqual(DOWN);
  for (const text of ['', '[]', '{"hub":1}', '{"hub":{"bridge":{"up":"no"}}}'])
    expect(read(text)).toBeUndefined();
});
