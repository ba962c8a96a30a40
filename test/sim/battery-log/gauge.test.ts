/** A discharge with a percentage and a voltage shows whether one is computed from the other. */
import { expect, test } from 'vitest';
import { importLog } from '../../../sim/battery-log/import.ts';
import { settingOf } from '../../../sim/battery-log/setting.ts';
import { csv, type Reading, readings } from './synthetic.ts';

const linear = (volts: number) => Math.round(35 * (volts - 9.4));
const sagged = ({ volts }: Reading, at: number) => volts - (at % 9 === 4 ? 0.3 : 0);
const uneven = ({ percent }: Reading) => percent + 4 * Math.sin(percent / 8);
const load = ({ percent }: Reading) => 1 + Math.cos(percent / 8) / 2;

test.each<[string, boolean | 'perhaps', (row: Reading, at: number) => number[]]>([
  ['a linear formula', 'perhaps', (row) => [linear(row.volts), row.volts]],
  [
    'a curve that dips under load',
    true,
    (row, at) => [row.percent - 30 * (row.volts - sagged(row, at)), sagged(row, at)],
  ],
  ['a fuel gauge', false, (row, at) => [Math.round(row.percent), sagged(row, at)]],
  ['a noisy fuel gauge', false, (row, at) => [row.percent + Math.sin(at * at), row.volts]],
  ['a fuel gauge on a straight curve', false, (row) => [row.percent, 11 + row.percent / 50]],
  [
    'a fuel gauge under a changing load',
    false,
    (row) => [uneven(row), 11 + uneven(row) / 50 - load(row) / 10],
  ],
  [
    'a fuel gauge that follows the current',
    false,
    (row) => [uneven(row), 11 + uneven(row) / 50, load(row)],
  ],
])('%s follows the voltage: %s', (_, follows, cellsOf) => {
  const text = csv(
    'time,percent,voltage,current',
    (row, at) => [row.seconds, ...cellsOf(row, at)],
    readings(200),
  );
  const log = importLog(text, 'log.csv');
  const { recording, summary } = log;
  expect(settingOf(log).gauge).toBe(follows ? 'voltage' : 'fuel');
  expect(recording.followsVoltage).toBe(follows === true);
  expect(summary.assumed.join().includes('add followsVoltage=true')).toBe(follows === 'perhaps');
});
