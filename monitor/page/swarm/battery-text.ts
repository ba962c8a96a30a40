/** What is stated and learned about a robot's battery, in plain words. */
import { formatDuration } from '../../view/format.ts';
import type { RobotView } from '../../view/view.ts';

const GAUGES = { voltage: 'Voltage gauge', fuel: 'Fuel gauge' } as const;

const duration = (seconds: number) => formatDuration(1000 * seconds);
const present = (lines: readonly unknown[]) => lines.filter((line) => typeof line === 'string');

export function statedLines({ batteryFacts = {} }: RobotView): string[] {
  const { gauge, gaugeFrom, statedChargeSeconds } = batteryFacts;
  return present([
    gauge && gaugeFrom === 'file' && GAUGES[gauge],
    gauge && gaugeFrom === 'body' && `${GAUGES[gauge]} (reported by the robot)`,
    statedChargeSeconds && `Charges from empty in ${duration(statedChargeSeconds)}`,
  ]);
}

export function learnedLines({
  batteryFacts = {},
  runSeconds,
  chargeSeconds,
}: RobotView): string[] {
  const { gauge, gaugeFrom, statedChargeSeconds, estimatedChargeSeconds, fullPercent } =
    batteryFacts;
  // Unless a fuel gauge has measured it, `chargeSeconds` may only repeat the stated time.
  const isMeasured = !statedChargeSeconds || (gauge === 'fuel' && runSeconds);
  const learnedSeconds =
    (gauge !== 'fuel' && estimatedChargeSeconds) || (isMeasured && chargeSeconds);
  return present([
    gauge && gaugeFrom === 'learned' && GAUGES[gauge],
    learnedSeconds && `Charges from empty in ${duration(learnedSeconds)}`,
    runSeconds && `Runs for ${duration(runSeconds)} when full`,
    fullPercent && `Full at ${Math.round(fullPercent)} %`,
  ]);
}

/** The swarm file's line for a robot that times its charges by an estimate; otherwise null. */
export function suggestedSetting({ batteryFacts = {} }: RobotView): string | null {
  const { gauge, statedChargeSeconds, estimatedChargeSeconds } = batteryFacts;
  if (gauge !== 'voltage' || statedChargeSeconds || !estimatedChargeSeconds) return null;
  const minutes = Math.max(1, Math.floor(estimatedChargeSeconds / 60));
  return `battery: { gauge: voltage, charge: ${minutes}m, measured: true }`;
}
