/**
 * The stable codes of the alarms and faults that members report. Automations rely on them, so a
 * code is never renamed or reused, while the text that goes with it may change. docs/run/alarms.md
 * describes every code.
 */

export const ALARM_CODES = [
  // Any member.
  'no-majority',
  'two-leaders',
  'state-lost',
  'state-restored',
  'state-unverified',
  'join-incomplete',
  'boot-limit',
  'wire-version-mismatch',
  'link-down',
  'all-links-down',
  // Any robot.
  'battery-critical',
  'no-charge',
  'gauge-not-rising',
  'dock-missed',
  'approach-timeout',
  'blocking-pad',
  'docked-out-of-turn',
  'gauge-silent',
  'gauge-biased',
  'gauge-erratic',
  'gauge-frozen',
  'dock-signal-erratic',
  // Any pad.
  'pad-blocked',
  'robot-not-docked',
  // Boards.
  'board-unavailable',
  'dead-man-tripped',
  'current-sensor-failed',
  'battery-sensor-failed',
  'motor-overcurrent',
  'stuck-on-pad',
  'lifted-off-pad',
  'no-dead-man',
  'input-unreported',
  'relay-welded',
  'relay-not-closing',
  'leakage-current',
  'overcurrent',
  'contact-flapping',
  'low-current',
  // Smart plugs.
  'plug-unavailable',
  'plug-tripped',
  'plug-error',
  'plug-stuck-on',
  // Programs and the library.
  'program-unavailable',
  'program-report-invalid',
  'leave-time-too-long',
  'program-fault',
  'program-alarm',
  // ROS 2.
  'rosbridge-unavailable',
  'docking-failed',
  'undocking-failed',
  // A problem that was reported without a code.
  'other-fault',
  'other-alarm',
] as const;

export type AlarmCode = (typeof ALARM_CODES)[number];

/** An alarm or a fault. */
export interface Alarm {
  readonly code: AlarmCode;
  /** For people. A report over a serial radio carries only the first 120 characters. */
  readonly reason: string;
}
