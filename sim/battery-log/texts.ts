/** Describes what the importer found in a log, and what it had to assume. */

import { formatCount, formatDuration, plural } from '../../src/common/format.ts';
import type { Columns } from './columns.ts';
import type { VoltageEvidence } from './gauge.ts';
import { ASSUMED_CHARGE_S, depthOf, type LeveledPart, ofKind } from './levels.ts';
import type { BatteryLog, Pack, PartKind, Sample } from './log.ts';
import { highest, lowest } from './series.ts';
import type { Split } from './split.ts';

/** `syntax` shows how to correct a setting. */
export function logText(
  { summary: { file, found, assumed } }: BatteryLog,
  syntax = '--battery FILE,SETTING=VALUE',
): string {
  return [
    [`Found in ${file}:`, ...found],
    [`Assumed for this log (to correct a setting, use ${syntax}):`, ...assumed],
  ]
    .map((lines) => lines.join('\n- '))
    .join('\n');
}

/** Why `roost plan` and `roost sim` can give different results for these logs. */
export function forecastsText(logs: readonly BatteryLog[]): string {
  const reasons = [
    'plan gives the long-run average, but sim starts at random levels and includes the first charges (compare with roost sim --for 168h)',
    'only sim recharges what robots consume while they wait, so it shows less time at work if pads are scarce',
  ];
  if (logs.some(({ recording }) => recording.followsVoltage))
    reasons.push(
      'plan assumes that robots know their true level and charging time, but in sim they read a voltage, and must estimate that time unless the swarm file states it',
    );
  return ['Why roost plan and roost sim can differ:', ...reasons].join('\n- ');
}

export function duration(seconds: number): string {
  return formatDuration(1000 * seconds);
}

export function readingsText(
  samples: readonly Sample[],
  { time, reading, isVoltage }: Columns,
): string {
  const values = samples.map((sample) => sample.reading);
  const [low, high] = [lowest(values), highest(values)].map((value) =>
    value.toFixed(isVoltage ? 2 : 0),
  );
  const gaps = samples.filter(({ followsGap }) => followsGap).length;
  return (
    `${formatCount(samples.length)} readings from ${low} to ${high} ${isVoltage ? 'V' : '%'} (${reading.label}) ` +
    `over ${duration(samples.at(-1)!.seconds)} (${time.label})${gaps > 0 ? `, with ${plural(gaps, 'gap')}` : ''}`
  );
}

export function partsTexts(
  parts: readonly LeveledPart[],
  used: readonly LeveledPart[],
  { by, isInverted }: Split,
  { current, charging }: Columns,
): string[] {
  const evidence = {
    current: `${current?.label}, which is ${isInverted ? 'negative' : 'positive'} while charging`,
    flag: `${charging?.label}${isInverted ? ', which is off while charging' : ''}`,
    shape: 'the rise and fall of the readings',
  }[by];
  const kinds = ['charge', 'discharge'] as const;
  const counts = kinds.map((kind) => plural(ofKind(parts, kind).length, kind));
  const played = kinds.flatMap((kind) => {
    const texts = ofKind(used, kind).map(
      ({ fromPercent, toPercent, seconds }) =>
        `${Math.round(fromPercent)} to ${Math.round(toPercent)} % in ${duration(seconds.at(-1)!)}`,
    );
    return texts.length === 0
      ? []
      : `${plural(texts.length, kind)} to use, without rests: ${texts.join(', ')}`;
  });
  return [`${counts.join(' and ')}, judging by ${evidence}`, ...played];
}

export function gaugeTexts(
  pack: Pack | null,
  followsVoltage: boolean,
  evidence: VoltageEvidence,
): string[] {
  if (pack)
    return [
      `the pack has ${plural(pack.cells, `${pack.chemistry} cell`)} in series, whose typical curve gives the levels at the ends of each discharge (chemistry=${pack.chemistry},cells=${pack.cells})`,
      `the robot converts volts linearly, with 0 % at ${pack.emptyVolts} V and 100 % at ${pack.fullVolts} V (emptyVolts=${pack.emptyVolts},fullVolts=${pack.fullVolts})`,
    ];
  if (evidence === 'weak')
    return [
      'the percentage is the true level, although it falls as unevenly as the voltage; if it is computed from the voltage, add followsVoltage=true',
    ];
  return [
    followsVoltage
      ? 'the percentage is computed from a voltage, and is not the true level (followsVoltage=true)'
      : 'the percentage is the true level, and is not computed from a voltage (followsVoltage=false)',
  ];
}

export function levelTexts(used: readonly LeveledPart[]): string[] {
  const isTimed = (kind: PartKind) => ofKind(used, kind).some(({ source }) => source === 'time');
  return [
    used.some(({ source }) => source === 'current') && 'the true level follows the logged current',
    isTimed('discharge') && 'the true level falls at a constant rate while the robot works',
    isTimed('charge') &&
      'the charging current is constant until the reading peaks, and then tapers',
    used.some((part) => depthOf(part) < 98) &&
      'beyond the logged levels, the battery continues at the same pace to 0 and 100 %',
    ofKind(used, 'discharge').every((part) => depthOf(part) < 40) &&
      'the working time is a rough estimate, because no discharge covers 40 %; log a longer one, or specify --work',
    ofKind(used, 'charge').length === 0 &&
      `the log has no charge, so charges have a constant rate and take ${duration(ASSUMED_CHARGE_S)} unless you specify --charge`,
  ].filter((text) => text !== false);
}
