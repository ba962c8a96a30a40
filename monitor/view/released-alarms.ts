/**
 * Converts the alarms of earlier releases. Up to 0.3.0, a state has only the most severe alarm, and
 * up to 0.2.0 it has no code. The texts of those releases are frozen, so never add a pattern here.
 */
import { type AlarmCode, alarmText } from '../../src/protocol/index.ts';
import type { MemberState } from './telemetry.ts';
import type { ReportedAlarm } from './view.ts';

/** The first match wins. A capture group is the pad that the alarm is about. */
const PATTERNS: readonly (readonly [pattern: RegExp, code: AlarmCode])[] = [
  [/^battery .* has parked and /, 'battery-critical'],
  [/^no charge flows on (\S+)$/, 'no-charge'],
  [/^charge flows on (\S+), and the battery gauge does not rise/, 'gauge-not-rising'],
  [/^\S+ cannot dock at (\S+): it misses the contacts/, 'dock-missed'],
  [/^something stands on the pad without a lease/, 'pad-blocked'],
  [/^a robot has the pad and does not come onto its contacts/, 'robot-not-docked'],
  [/^no majority of the robots /, 'no-majority'],
  [/^two leaders in epoch /, 'two-leaders'],
  [/^this member lost its state/, 'state-lost'],
  [/^too few of the first members are left/, 'state-unverified'],
  [/^too few others answer/, 'join-incomplete'],
  [/^this member was started more than/, 'boot-limit'],
  [/^frames of wire version /, 'wire-version-mismatch'],
  [/^lifted off the pad/, 'lifted-off-pad'],
  [/^stuck on the pad/, 'stuck-on-pad'],
  [/^the motors draw /, 'motor-overcurrent'],
  [/^the board has (?:stopped the motors|switched the power off) by itself/, 'dead-man-tripped'],
  [/^the board has not told the level/, 'input-unreported'],
  [/^this pad has nothing that switches it off/, 'no-dead-man'],
  [/^the relay does not open/, 'relay-welded'],
  [/^the relay was told to close/, 'relay-not-closing'],
  [/^\S+ A flow although the relay is open/, 'leakage-current'],
  [/^\S+ A flow, and /, 'overcurrent'],
  [/^(?:power is on and only|the charger is on and next to nothing) /, 'low-current'],
  [/^the contact of the pad flaps/, 'contact-flapping'],
  [/^the current sensor at /, 'current-sensor-failed'],
  [/^(?:the battery sensor|no sensor called) |INA219| gives no number$/, 'battery-sensor-failed'],
  [/^(?:the board|the line to the board|the port|what is at) /, 'board-unavailable'],
  [/^(?:there is no|this user may not use the|another process has the) port /, 'board-unavailable'],
  [/^the pins of this machine | is not a serial port; mend the path$/, 'board-unavailable'],
  [/^(?:the|this user may not use the|this machine has no) GPIO /, 'board-unavailable'],
  [/^GPIO\d+ (?:is not free|is already open|failed)/, 'board-unavailable'],
  [/^(?:no plug answers|the plug has not answered)/, 'plug-unavailable'],
  [/^the plug has switched itself off/, 'plug-tripped'],
  [/^the plug is on although/, 'plug-stuck-on'],
  [/^the plug /, 'plug-error'],
  [/^(?:no rosbridge at|rosbridge has not answered)/, 'rosbridge-unavailable'],
  [/^it does not get off the pad: /, 'undocking-failed'],
  [/^Nav2 (?:knows no dock|cannot use this dock|does not answer|gives up)/, 'docking-failed'],
  [/^somebody else has taken the robot from the docking server/, 'docking-failed'],
  [/^the robot does not (?:get to the place in front of|see) the dock/, 'docking-failed'],
  [/^the robot (?:loses its way between dock|is in the dock and no charge)/, 'docking-failed'],
  [/^nothing comes on \S+: does the robot tell its battery/, 'gauge-silent'],
  [/ may not be run; type: chmod | is not there, looked for in /, 'program-unavailable'],
  [/^its program has not said anything/, 'program-unavailable'],
  [/^it takes \d+ ms to leave a pad/, 'leave-time-too-long'],
  [
    /^(?:the program (?:does not answer|has hung up)|no program has connected)/,
    'program-unavailable',
  ],
  [
    / (?:has ended \(.*\)|has not answered yet|did not answer, and was ended)$/,
    'program-unavailable',
  ],
];

/** The alarms of a state of any release. `before` are the member's alarms so far. */
export function alarmsOf(
  id: string,
  state: MemberState,
  before: readonly ReportedAlarm[],
): ReportedAlarm[] {
  const { alarms, alarm: reason = null, alarmCode: code, alarmPad: pad, phase } = state;
  if (reason === null) return [];
  if (alarms?.length)
    return alarms.map((each, at) => ({
      reason: at === 0 ? reason : alarmText(each.code, id, each.pad),
      ...each,
    }));
  const only = withReleasedCode({ code, reason, pad }, 'other-alarm');
  if (only.code !== 'battery-critical') return [only];
  // A critical battery hides the failed turn that led to it.
  const hidden = [
    'no-charge',
    ...(phase === 'charging' ? [] : ['dock-missed', 'approach-timeout']),
  ];
  const kept = before.filter((alarm) => hidden.includes(alarm.code));
  return [only, ...kept.map(({ code, reason, pad }) => ({ code, reason, pad }))];
}

/** Completes an alarm that may lack a code. `otherwise` is the code of an unrecognized text. */
export function withReleasedCode(
  { code, reason, pad }: Omit<ReportedAlarm, 'code'> & { readonly code: string | undefined },
  otherwise: 'other-alarm' | 'other-fault',
): ReportedAlarm {
  if (code !== undefined) return { code, reason, pad };
  for (const [pattern, found] of PATTERNS) {
    const match = pattern.exec(reason);
    if (!match) continue;
    // Robots report a failed INA219 as an alarm. As a fault, it is a pad's current sensor.
    const isPadSensor = found === 'battery-sensor-failed' && otherwise === 'other-fault';
    return { code: isPadSensor ? 'current-sensor-failed' : found, reason, pad: match[1] };
  }
  return { code: otherwise, reason };
}

const STARTING =
  /\bhas not (?:responded yet|answered yet|called report|said anything)|^no program has connected/;

/** Without `programError`, only the text tells a program that is starting from one that has crashed. */
export function isProgramStarting(code: unknown, reason: string): boolean {
  return code === 'program-unavailable' && STARTING.test(reason);
}
