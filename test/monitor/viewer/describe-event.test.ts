/** The words of the timeline and of reports for events about waiting, leaving and waking. */
import { expect, test } from 'vitest';
import { describeEvent } from '../../../monitor/viewer/describe-event.ts';
import { record } from '../../firmware/telemetry/gateway/reports/stage.ts';

test.each([
  ['exit', { reason: 'done' }],
  ['exit', { reason: 'missed-dock' }],
  ['exit', { reason: 'constructor' }],
  ['waiting', { reason: 'no-majority', position: 1 }],
  ['waiting', { reason: {}, position: 'first' }],
  ['readmit', { robot: 'r1' }],
  ['wake', { seconds: 600 }],
  ['wake', { seconds: 0 }],
  ['mint', { reason: 'last-resort' }],
])('%s %j', (event, fields) => {
  expect(describeEvent(record(event, { pad: 'p1', ...fields }), false)).toMatchSnapshot();
});
