/**
 * The monitor's wording of the alarms that members report themselves, selected by code. An alarm
 * without a wording here, such as one of a later release, is shown with the member's own text.
 */
import type { AlarmCode } from '../../src/protocol/index.ts';
import type { MemberView } from './view.ts';

/** An alarm as a member reported it. */
export interface ReportedAlarm {
  /** Any keyword, since it comes from the network. */
  readonly code: string;
  readonly reason: string;
  /** The pad that the alarm is about. */
  readonly pad?: string | undefined;
}

export interface MemberAlarm {
  readonly code: string;
  readonly text: string;
  readonly fix: string;
  readonly pad?: string | undefined;
}

/** `pad` is `pad p1` or `a pad`. Without `text`, the member's own is shown, for its numbers. */
type Wording = (id: string, pad: string) => { readonly text?: string; readonly fix: string };

const gauge =
  (problem: string): Wording =>
  (id) => ({
    text: `The battery gauge of ${id} ${problem}`,
    fix: 'Check the battery gauge (docs/run/supervision.md).',
  });

const lostState: Wording = (id) => ({
  text: `${id} has no valid stored state, so it cannot vote`,
  fix: 'A pad recovers automatically. A robot can still charge, and votes again after "roost member replace" (docs/run/troubleshooting.md, A lost disk).',
});

const lostLink: Wording = () => ({
  fix: 'Run "roost doctor" on an affected member to test each link (docs/run/redundancy.md).',
});

const WORDINGS: Readonly<Partial<Record<AlarmCode, Wording>>> = {
  'blocking-pad': (id, pad) => ({
    text: `${id} is stuck and is blocking ${pad}`,
    fix: `${id} was told to leave, but has not. Free it, or move it away from the pad.`,
  }),
  'docked-out-of-turn': (id, pad) => ({
    text: `${id} docked at ${pad} out of turn, and was told to leave`,
    fix: "If this happens again, disable the robot's own return-to-dock function.",
  }),
  'battery-critical': (id) => ({
    text: `${id} has a critically low battery`,
    fix: `Charge ${id} by hand if it does not get a pad soon.`,
  }),
  'no-charge': (id, pad) => ({
    text: `${id} got no charge on ${pad}`,
    fix: `Check the contacts, fuse and charger of ${pad}, and the contacts of ${id}.`,
  }),
  'gauge-not-rising': (id, pad) => ({
    text: `The battery level of ${id} did not rise on ${pad}, although current flowed`,
    fix: `Check the battery gauge of ${id}.`,
  }),
  'dock-missed': (id, pad) => ({
    text: `${id} cannot dock at ${pad}: it misses the contacts`,
    fix: `Check the docking aid and the dock contact of ${id}. It retries automatically.`,
  }),
  'approach-timeout': () => ({
    fix: 'Clear its path. If the trip really takes that long, increase charging.approachMs.',
  }),
  'lifted-off-pad': (id) => ({
    text: `${id} was lifted or pushed off its pad`,
    fix: `Put ${id} back on a pad, or run "roost resume ${id}".`,
  }),
  'gauge-silent': (id) => ({
    fix: `${id} stays parked and cannot charge until its battery level is known. Check the sensor, or the program that reads it.`,
  }),
  'gauge-biased': gauge('reads too high on the charger, so charging time is estimated'),
  'gauge-erratic': gauge('is giving erratic readings'),
  'gauge-frozen': gauge('has not changed during a long period of work'),
  'dock-signal-erratic': (id) => ({
    text: `The dock sensor of ${id} triggers while the robot is away from the pad`,
    fix: 'Check the dock sensor and its wiring.',
  }),
  'pad-blocked': (id) => ({
    text: `Pad ${id} is blocked: something is on its contacts without a lease`,
    fix: `Clear the pad. If it is a robot with an empty battery, wake it with "roost charge ${id}". If the pad is empty, check its contact sensor.`,
  }),
  'robot-not-docked': (id) => ({
    text: `The robot that was admitted to pad ${id} has not docked`,
    fix: `Check whether the robot is stuck. If it is on the pad, check the contact sensor of ${id}.`,
  }),
  'low-current': () => ({
    fix: "Unless the robot's battery is full, clean the contacts and check the charger.",
  }),
  'no-majority': (id) => ({
    text: `${id} cannot reach a majority of the robots`,
    fix: 'Check that more than half of the robots are running and can hear each other.',
  }),
  'link-down': lostLink,
  'all-links-down': lostLink,
  'state-restored': (id) => ({
    text: `${id} started from an old copy of its state, such as a restored backup`,
    fix: 'Do not restore state files. A pad recovers automatically, and a robot needs "roost member replace" (docs/run/troubleshooting.md, A lost disk).',
  }),
  'state-lost': lostState,
  'state-unverified': lostState,
  'join-incomplete': (id) => ({
    text: `${id} is new, and too few members have answered it`,
    fix: `${id} must reach most other members once. Move it closer to them, and start any that are off.`,
  }),
  'two-leaders': () => ({
    fix: 'Stop the swarm, check for cloned members and restored state files, then start a new swarm (docs/run/operating.md, A new swarm).',
  }),
  'wire-version-mismatch': () => ({
    fix: 'Install the same release on all members with "roost flash" (docs/inside/wire.md, Versions).',
  }),
};

export function readMemberAlarm(id: string, { code, reason, pad }: ReportedAlarm): MemberAlarm {
  const wording = Object.hasOwn(WORDINGS, code) ? WORDINGS[code as AlarmCode] : undefined;
  return {
    code,
    pad,
    text: reason.startsWith(`${id} `) ? reason : `${id}: ${reason}`,
    fix: `Check ${id} and its log. See docs/run/alarms.md and docs/run/troubleshooting.md.`,
    ...wording?.(id, pad === undefined ? 'a pad' : `pad ${pad}`),
  };
}

/** A member's current alarm as a sentence that names the member, or null. */
export function memberAlarmText({ id, alarm, alarmCode, alarmPad }: MemberView): string | null {
  if (alarm === null) return null;
  return readMemberAlarm(id, { code: alarmCode ?? 'other-alarm', reason: alarm, pad: alarmPad })
    .text;
}

/** Whether the member has lost one of its links, or all of them. */
export function isLinkAlarm(alarm: MemberAlarm | null): boolean {
  return alarm?.code === 'link-down' || alarm?.code === 'all-links-down';
}

/** Whether the robot's last turn ended before it had docked. */
export function isDockingAlarm(alarm: MemberAlarm | null): boolean {
  return alarm?.code === 'dock-missed' || alarm?.code === 'approach-timeout';
}
