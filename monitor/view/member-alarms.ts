/**
 * The wording of the alarms that members report themselves. Members of every release send plain
 * text, so an alarm is recognized by that text. Any other text is shown as it is.
 */

/** What an alarm means for other alarms. */
export type AlarmRole =
  /** The robot is on a pad that it should leave. `stuck`: it has not obeyed in time. */
  | 'stray'
  | 'stuck'
  /** The robot's last turn gave it no charge. */
  | 'no-dock'
  | 'no-charge'
  | 'low-battery'
  | 'no-majority'
  | 'redundancy'
  /** The pad has contact but no lease, or a lease but no contact. */
  | 'obstructed'
  | 'no-arrival';

export interface MemberAlarm {
  readonly text: string;
  readonly fix: string;
  readonly role?: AlarmRole;
  /** The pad that the alarm names. */
  readonly pad?: string | undefined;
}

type Wording = (id: string, match: RegExpExecArray) => MemberAlarm;

const padName = (pad: string | undefined): string => (pad === undefined ? 'a pad' : `pad ${pad}`);

/** The first match wins. */
const WORDINGS: readonly (readonly [pattern: RegExp, wording: Wording])[] = [
  [
    /was told to leave, and still blocks (?:a pad|(\S+))$/,
    (id, [, pad]) => ({
      text: `${id} is stuck and is blocking ${padName(pad)}`,
      fix: `${id} was told to leave, but has not. Free it, or move it away from the pad.`,
      role: 'stuck',
      pad,
    }),
  ],
  [
    /has docked at (?:a pad|(\S+)) without a turn/,
    (id, [, pad]) => ({
      text: `${id} docked at ${padName(pad)} out of turn, and was told to leave`,
      fix: "If this happens again, disable the robot's own return-to-dock function.",
      role: 'stray',
      pad,
    }),
  ],
  [
    /^battery .* has parked and /,
    (id) => ({
      text: `${id} has a critically low battery`,
      fix: `Charge ${id} by hand if it does not get a pad soon.`,
      role: 'low-battery',
    }),
  ],
  [
    /^no charge flows on (\S+)$/,
    (id, [, pad]) => ({
      text: `${id} got no charge on pad ${pad}`,
      fix: `Check the contacts, fuse and charger of ${pad}, and the contacts of ${id}.`,
      role: 'no-charge',
      pad,
    }),
  ],
  [
    /^charge flows on (\S+), and the battery gauge does not rise/,
    (id, [, pad]) => ({
      text: `The battery level of ${id} did not rise on pad ${pad}, although current flowed`,
      fix: `Check the battery gauge of ${id}.`,
    }),
  ],
  [
    /cannot dock at (\S+): it misses the contacts/,
    (id, [, pad]) => ({
      text: `${id} cannot dock at pad ${pad}: it misses the contacts`,
      fix: `Check the docking aid and the dock contact of ${id}. It retries automatically.`,
      role: 'no-dock',
      pad,
    }),
  ],
  [
    /did not reach (\S+) within (\d+) s, and was called off/,
    (id, [, pad, seconds]) => ({
      text: `${id} did not reach pad ${pad} within ${seconds} s, so its turn was cancelled`,
      fix: 'Clear its path. If the trip really takes that long, increase charging.approachMs.',
      role: 'no-dock',
      pad,
    }),
  ],
  [
    /^lifted off the pad/,
    (id) => ({
      text: `${id} was lifted or pushed off its pad`,
      fix: `Put ${id} back on a pad, or run "roost resume ${id}".`,
    }),
  ],
  [
    /^the battery gauge has stopped reporting/,
    (id) => ({
      text: `The battery gauge of ${id} has stopped reporting`,
      fix: `${id} does not work or charge without it. Check the sensor, or the program that reads it.`,
    }),
  ],
  [
    /^the battery gauge of \S+ (.*)/,
    (id, [, problem]) => ({
      text: `The battery gauge of ${id} ${problem}`,
      fix: 'Check the battery gauge (docs/run/supervision.md).',
    }),
  ],
  [
    /^the dock signal of/,
    (id) => ({
      text: `The dock sensor of ${id} triggers while the robot is away from the pad`,
      fix: 'Check the dock sensor and its wiring.',
    }),
  ],
  [
    /^something stands on the pad without a lease/,
    (id) => ({
      text: `Pad ${id} is blocked: something is on its contacts without a lease`,
      fix: `Clear the pad. If it is a robot with an empty battery, wake it with "roost charge ${id}". If the pad is empty, check its contact sensor.`,
      role: 'obstructed',
    }),
  ],
  [
    /^a robot has the pad and does not come onto its contacts/,
    (id) => ({
      text: `The robot that was admitted to pad ${id} has not docked`,
      fix: `Check whether the robot is stuck. If it is on the pad, check the contact sensor of ${id}.`,
      role: 'no-arrival',
    }),
  ],
  [
    /^power is on and only (\S+) A flow/,
    (id, [, amps]) => ({
      text: `Pad ${id} is powered, but only ${amps} A is flowing`,
      fix: "Unless the robot's battery is full, clean the contacts and check the charger.",
    }),
  ],
  [
    /^no majority of the robots is in reach/,
    (id) => ({
      text: `${id} cannot reach a majority of the robots`,
      fix: 'Check that more than half of the robots are running and can hear each other.',
      role: 'no-majority',
    }),
  ],
  [
    /^redundancy \w+: (.*)/,
    (id, [reason]) => ({
      text: `${id}: ${reason}`,
      fix: 'Run "roost doctor" on an affected member to test each link (docs/run/redundancy.md).',
      role: 'redundancy',
    }),
  ],
  [
    /old copy of its state/,
    (id) => ({
      text: `${id} started from an old copy of its state, such as a restored backup`,
      fix: 'Do not restore state files. A pad recovers automatically, and a robot needs "roost member replace" (docs/run/troubleshooting.md, A lost disk).',
    }),
  ],
  [
    /lost its state|too few of the first members are left/,
    (id) => ({
      text: `${id} has no valid stored state, so it cannot vote`,
      fix: 'A pad recovers automatically. A robot can still charge, and votes again after "roost member replace" (docs/run/troubleshooting.md, A lost disk).',
    }),
  ],
  [
    /too few others answer/,
    (id) => ({
      text: `${id} is new, and too few members have answered it`,
      fix: `${id} must reach most other members once. Move it closer to them, and start any that are off.`,
    }),
  ],
  [
    /^two leaders in epoch (\d+)/,
    (id, [, epoch]) => ({
      text: `${id} has seen two leaders in epoch ${epoch}`,
      fix: 'Stop the swarm, check for cloned members and restored state files, then start a new swarm (docs/run/operating.md, A new swarm).',
    }),
  ],
  [
    /^frames of wire version (\d+)/,
    (id, [, version]) => ({
      text: `${id} receives frames of an incompatible release (wire version ${version})`,
      fix: 'Install the same release on all members with "roost flash" (docs/inside/wire.md, Versions).',
    }),
  ],
];

/** `reason` is the `alarm` of a member's state, or the reason of an `alarm` event. */
export function readMemberAlarm(id: string, reason: string): MemberAlarm {
  for (const [pattern, wording] of WORDINGS) {
    const match = pattern.exec(reason);
    if (match) return wording(id, match);
  }
  return {
    text: reason.startsWith(`${id} `) ? reason : `${id}: ${reason}`,
    fix: `Check ${id} and its log. See docs/run/alarms.md and docs/run/troubleshooting.md.`,
  };
}

/** A member's own alarm as a sentence that names the member. */
export function memberAlarmText(id: string, reason: string): string {
  return readMemberAlarm(id, reason).text;
}
