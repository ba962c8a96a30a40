/** Imports the text of a battery log, and notes what it found and what it had to assume. */

import type { BatteryRecording } from '../world/battery-recording.ts';
import { type Clock, readWithClock } from './clock.ts';
import type { Columns } from './columns.ts';
import { assumedCharge, curveOf } from './curves.ts';
import { voltageEvidence } from './gauge.ts';
import { depthOf, gaugeLevels, type LeveledPart, ofKind, voltageLevels } from './levels.ts';
import {
  type BatteryLog,
  LogError,
  type LogPart,
  type LogSettings,
  type PartKind,
  type Sample,
} from './log.ts';
import { packOf, percentScale, type Scale, voltageScale } from './pack.ts';
import { voltageProgress } from './progress.ts';
import { outlineOf, samplesOf } from './samples.ts';
import { highest, selection } from './series.ts';
import { SETTLE_S, type Split, split } from './split.ts';
import { gaugeTexts, levelTexts, partsTexts, readingsText } from './texts.ts';
import { type Values, valuesIn } from './values.ts';
import { workingVoltsOf } from './working-volts.ts';

const MIN_DEPTH_POINTS = 10;
/** A voltage recovers by nearly this much without a charger. */
const MIN_VOLTAGE_CHARGE_POINTS = 20;
/** The simulator plays this many parts of each kind, from those that are nearly the deepest. */
const MAX_USED = 4;
const DEEP_SHARE = 0.75;

/** `file` only names the log. Throws LogError. */
export function importLog(text: string, file: string, settings: LogSettings = {}): BatteryLog {
  const values = valuesIn(text, settings);
  return readWithClock(values, settings.timeUnit, (clock) => logOf(values, clock, file, settings));
}

function logOf(values: Values, clock: Clock, file: string, settings: LogSettings): BatteryLog {
  const { columns, voltages } = values;
  const notes = structuredClone(values.notes);
  const samples = samplesOf(values, clock, notes);
  const found = split(samples, columns.isVoltage);
  const durationS = samples.at(-1)!.seconds;
  requireDischarge(found.parts, samples, columns);
  const pack = columns.isVoltage ? packOf(found.parts.map(voltageProgress), settings) : null;
  const known = pack ? true : settings.followsVoltage;
  const evidence = known === undefined ? voltageEvidence(found.parts, voltages) : 'none';
  const followsVoltage = known ?? evidence === 'strong';
  const scale = pack ? voltageScale(pack) : percentScale(followsVoltage);
  const parts = (
    followsVoltage ? voltageLevels(found.parts, scale) : gaugeLevels(found.parts)
  ).filter((part) => isUsable(part, pack !== null));
  requireDischarge(parts, samples, columns);
  const used = [...deepest(parts, 'discharge'), ...deepest(parts, 'charge')];
  const recording = { ...curvesOf(used, scale), followsVoltage };
  const summary = {
    file,
    readings: samples.length,
    durationMs: Math.round(1000 * durationS),
    pack,
    workingVolts: pack && workingVoltsOf(parts),
    parts: parts.map((part) => ({ ...extentOf(part), isUsed: used.includes(part) })),
    found: [
      readingsText(samples, columns),
      ...notes.found,
      ...partsTexts(parts, used, found, columns),
    ],
    assumed: [...notes.assumed, ...gaugeTexts(pack, followsVoltage, evidence), ...levelTexts(used)],
  };
  const hasSensor =
    found.by === 'current' || (found.by === 'flag' && columns.charging!.meaning !== 'docked');
  return {
    summary,
    recording,
    hasSensor,
    isGaugeDoubtful: evidence === 'weak',
    samples: outlineOf(samples),
  };
}

function isUsable(part: LeveledPart, isVoltage: boolean): boolean {
  const points = isVoltage && part.kind === 'charge' ? MIN_VOLTAGE_CHARGE_POINTS : MIN_DEPTH_POINTS;
  return depthOf(part) >= points && part.seconds.at(-1)! > (isVoltage ? SETTLE_S : 0);
}

function requireDischarge(
  parts: Split['parts'],
  samples: readonly Sample[],
  columns: Columns,
): void {
  if (parts.some(({ kind }) => kind === 'discharge')) return;
  throw new LogError(
    'no-discharge',
    `found no discharge of at least ${MIN_DEPTH_POINTS} % in ${readingsText(samples, columns)}`,
    `log the robot while it works from full to nearly empty${columns.isVoltage ? ', or describe an unusual pack with chemistry=NAME and cells=NUMBER' : ''}`,
  );
}

function deepest(parts: readonly LeveledPart[], kind: PartKind): readonly LeveledPart[] {
  const depth = DEEP_SHARE * highest(ofKind(parts, kind).map(depthOf));
  return selection(
    ofKind(parts, kind).filter((part) => depthOf(part) >= depth),
    MAX_USED,
  );
}

function curvesOf(
  used: readonly LeveledPart[],
  scale: Scale,
): Omit<BatteryRecording, 'followsVoltage'> {
  const discharges = ofKind(used, 'discharge').map((part) => curveOf(part, scale));
  const charges = ofKind(used, 'charge').map((part) => curveOf(part, scale));
  return {
    charges: charges.length > 0 ? charges : [assumedCharge(discharges[0]!, scale)],
    discharges,
  };
}

function extentOf({ kind, samples, fromPercent, toPercent }: LeveledPart): Omit<LogPart, 'isUsed'> {
  return {
    kind,
    fromMs: Math.round(1000 * samples[0]!.seconds),
    toMs: Math.round(1000 * samples.at(-1)!.seconds),
    fromPercent: Math.round(fromPercent),
    toPercent: Math.round(toPercent),
  };
}
