/** The `battery` line for a swarm file, with only what a log has shown. */
import type { GaugeKindName } from '../../src/roles/index.ts';
import { recordedBattery } from '../world/battery-recording.ts';
import type { BatteryLog, LogSummary } from './log.ts';

export interface MeasuredSetting {
  readonly gauge: GaugeKindName;
  /** From empty to full, without the taper. */
  readonly charge?: string;
  readonly work: string;
  readonly measured: true;
}

/** A charge that starts higher may show only the taper, and a shorter one is too inexact. */
const MAX_START_PERCENT = 50;
const MIN_POINTS = 30;

export function settingOf({ recording, summary, isGaugeDoubtful }: BatteryLog): MeasuredSetting {
  const charges = summary.parts
    .filter(({ kind, isUsed }) => kind === 'charge' && isUsed)
    .flatMap(({ fromPercent, toPercent }, at) =>
      fromPercent <= MAX_START_PERCENT && toPercent - fromPercent >= MIN_POINTS
        ? [recording.charges[at]!]
        : [],
    );
  const { workMs, chargeMs } = recordedBattery({ ...recording, charges });
  return {
    // Believing a voltage ends charges early, which is the worse mistake.
    gauge: recording.followsVoltage || isGaugeDoubtful ? 'voltage' : 'fuel',
    ...(charges.length > 0 && { charge: timeText(chargeMs) }),
    work: timeText(workMs),
    measured: true,
  };
}

export function settingLine(log: BatteryLog): string {
  const entries = Object.entries(settingOf(log)).map((entry) => entry.join(': '));
  return `battery: { ${entries.join(', ')} }`;
}

export function settingText(log: BatteryLog): string {
  const { gauge, charge } = settingOf(log);
  const lines = [
    `To tell the robots about the battery in ${log.summary.file}, put this line in the swarm file:`,
    `  ${settingLine(log)}`,
  ];
  if (charge === undefined)
    lines.push(
      `The line has no charging time. To measure it, log a charge from below ${MAX_START_PERCENT} % to full.`,
    );
  if (gauge === 'voltage') lines.push(workingVoltsText(log.summary));
  if (log.isGaugeDoubtful)
    lines.push('The log does not prove the kind of gauge. For a fuel gauge, write gauge: fuel.');
  if (gauge === 'fuel')
    lines.push(
      'If the robot computes its percentage from a voltage, repeat this with --battery FILE,followsVoltage=true.',
    );
  return lines.join('\n');
}

function workingVoltsText({ pack, workingVolts: volts }: LogSummary): string {
  if (!pack)
    return 'To get the voltage at work (workingVolts), log the voltage, and use --battery FILE,percent=none.';
  return volts === null
    ? 'To get the voltage at work (workingVolts), log a discharge that starts at a full charge.'
    : `If the log's highest discharge began at a full charge, pass working_volts=${volts} to percent_of_volts(), or ${volts} as the fourth argument of percentOfVolts(). A board file takes battery.workingVolts.`;
}

function timeText(ms: number): string {
  return ms < 600_000 ? `${Math.ceil(ms / 1000)}s` : `${Math.round(ms / 60_000)}m`;
}
