/**
 * One record for each alarm that the monitor detects. IDs, timing and the table in
 * docs/run/alarms.md are derived from these records. Automations rely on codes, kinds and IDs, so
 * none is ever renamed or reused.
 */
import { commandsIn, type Fix, fixText, partsOf } from '../../src/protocol/fix.ts';
import { ALARM_CODES } from '../../src/protocol/index.ts';
import type { MemberKind } from './telemetry.ts';
import type { AlarmView, Severity } from './view.ts';

/** Only this module makes IDs, so a cause cannot be misspelled. */
export type AlarmId = string & { readonly brand: 'AlarmId' };

interface MemberSubject<Kind extends MemberKind> {
  readonly kind: Kind;
  readonly id: string;
  readonly zone: string | null;
}

interface Subjects {
  readonly swarm: null;
  /** `variant` tells apart several alarms with one code. */
  readonly zone: { readonly kind: 'zones'; readonly id: string; readonly variant?: string };
  readonly member: MemberSubject<MemberKind>;
  readonly robot: MemberSubject<'robots'>;
  readonly pad: MemberSubject<'pads'>;
}

export interface MonitorAlarmRecord {
  readonly kind: AlarmView['kind'];
  readonly about: keyof Subjects;
  /**
   * The ID is `PREFIX:SUBJECT:SUFFIX`, and the prefix defaults to the kind. Codes with the same ID
   * are stages of one alarm, so each of them names it as a cause.
   */
  readonly prefix?: string;
  readonly suffix?: string;
  /** Defaults to `warning`. A check may adapt this and `graceMs` to the situation. */
  readonly severity?: Severity;
  /** How long the condition must last before the alarm is raised. */
  readonly graceMs?: number;
  /** How long the alarm stays after the condition ends. */
  readonly holdMs?: number;
  /** The meaning and the fix, in Markdown. Absent if the members' record says everything. */
  readonly manual?: string;
}

/** Long enough for an operator to finish a small job at a pad. */
const NEEDS_ACTION_MS = 300_000;
export const ALL_LINKS_DOWN = 'redundancy lost: all links are down';

/** A connection that drops and returns immediately raises no alarm. */
const SILENT = { kind: 'member-silent', about: 'member', graceMs: 1000 } as const;
const OUTAGE = { ...SILENT, about: 'zone', prefix: 'all-silent' } as const;
const LEADERLESS = { kind: 'no-leader', about: 'zone', graceMs: 10_000 } as const;
const RIVALS = { kind: 'two-leaders', about: 'zone', holdMs: 10_000 } as const;
const CLOCK = { kind: 'clock-drift', about: 'member', holdMs: 60_000 } as const;
const WAIT = { kind: 'long-wait', graceMs: NEEDS_ACTION_MS, holdMs: 3000 } as const;
/** What all alarms that members report have in common. */
export const REPORTED = { kind: 'member-alarm', graceMs: 0, holdMs: 2000 } as const;
const REPORTED_CRITICAL = { ...REPORTED, severity: 'critical' } as const;
const CHECK_REASON = 'Check the [reason](troubleshooting.md#the-robot-waits-and-never-gets-a-pad).';

export const MONITOR_ALARMS = {
  'member-offline': {
    ...SILENT,
    manual:
      'A member has been offline for 1 s, or up to a minute during restarts or behind a gateway. [Check it](troubleshooting.md#the-robot-is-offline), or run `roost acknowledge r1`.',
  },
  'member-stopped': {
    ...SILENT,
    manual:
      'A member was stopped gracefully, or is not back a minute after an update. Start or acknowledge it.',
  },
  'member-no-data': {
    ...SILENT,
    manual: 'A member is connected, but sends no data. Check its log.',
  },
  'member-never-connected': {
    ...SILENT,
    manual: 'A member has never connected. Run `sudo roost doctor` on it.',
  },
  'robot-unheard': {
    ...SILENT,
    about: 'pad',
    prefix: 'robot-unheard',
    manual:
      'A robot that may be on a pad has sent no data yet. Switch it on. Only the alarm that follows is notified.',
  },
  'member-removed': {
    ...SILENT,
    prefix: 'member-removed',
    manual: 'A member has left the swarm. This is a single notification.',
  },
  'hub-offline': {
    kind: 'member-silent',
    about: 'swarm',
    prefix: 'hub-offline',
    severity: 'critical',
    manual:
      'ntfy has [not heard from the hub](notifications.md#when-the-hub-fails). Check its power and network. This is only a notification.',
  },
  'hub-unmonitored': {
    kind: 'member-silent',
    about: 'swarm',
    prefix: 'hub-unmonitored',
    manual:
      'Your ntfy server cannot [report a failed hub](notifications.md#when-the-hub-fails). This is a single notification.',
  },
  'zone-offline': {
    ...OUTAGE,
    severity: 'critical',
    manual: 'No member of a zone is online. Check the power and network.',
  },
  'zone-shut-down': { ...OUTAGE, manual: 'All members of a zone were stopped gracefully.' },
  'battery-critical': {
    kind: 'robot-critical-waiting',
    about: 'robot',
    severity: 'critical',
    // A robot is parked for a moment between two requests, and after its start.
    graceMs: 5000,
    holdMs: 3000,
  },
  'pad-not-charging': {
    ...REPORTED_CRITICAL,
    about: 'pad',
    suffix: 'no-charge',
    manual: 'Several robots got no charge on one pad. Check its contacts, fuse and charger.',
  },
  'pad-out-of-service': {
    kind: 'pad-out-of-service',
    about: 'pad',
    graceMs: NEEDS_ACTION_MS,
    holdMs: 2000,
    manual:
      'A robot has needed a held or draining pad for 5 minutes, or is critical. Run `roost resume p1`.',
  },
  'long-wait': {
    ...WAIT,
    about: 'robot',
    manual: `A robot's requests have failed for 5 minutes. ${CHECK_REASON}`,
  },
  'long-stay': {
    ...WAIT,
    about: 'pad',
    holdMs: 2000,
    manual:
      'Robots wait while a charge lasts twice the longest recent one, and at least 2 hours (initially 6). [Release the pad](operating.md#take-a-pad-from-a-robot).',
  },
  'pads-overloaded': {
    ...WAIT,
    about: 'zone',
    prefix: 'pads-overloaded',
    // Longer than a robot's visit to a failed pad, which seems to work meanwhile.
    holdMs: 30 * 60_000,
    manual: 'For 5 minutes, the robots have needed more pads than are working. Fix or add pads.',
  },
  'queue-stalled': {
    kind: 'token-old',
    about: 'pad',
    holdMs: 2000,
    manual: `Robots have waited too long for a free pad. ${CHECK_REASON}`,
  },
  'radio-silent': {
    ...WAIT,
    about: 'member',
    suffix: 'radio',
    graceMs: 0,
    manual:
      'A member is online but cut off: its requests go unanswered for a minute, or robots give up on its free pad for 10 minutes. Run `sudo roost doctor` on it.',
  },
  'no-majority': LEADERLESS,
  'no-leader': {
    ...LEADERLESS,
    manual:
      'Enough robots are online, but have had no leader for 10 s (longer on slow radios), which keeps a robot from charging. Check their links.',
  },
  'two-leaders': {
    ...RIVALS,
    severity: 'critical',
  },
  'stale-leader': {
    ...RIVALS,
    manual: 'A former leader still claims to lead after 2 s. Check its link.',
  },
  'two-on-a-pad': {
    kind: 'two-on-a-pad',
    about: 'pad',
    severity: 'critical',
    manual:
      'Two robots have reported using one pad for 1 s. Check the pad, and both traces, because messages can be late.',
  },
  'clock-drift': {
    ...CLOCK,
    manual: "A member's clock has exceeded `timing.drift` for two minutes.",
  },
  'clock-jump': { ...CLOCK, manual: "A member's clock has jumped by a second." },
  'key-mismatch': {
    kind: 'key-mismatch',
    about: 'zone',
    holdMs: 10_000,
    manual: 'At least a third of the frames that a member receives use another [key](keys.md).',
  },
  'certificate-expiring': {
    // Released clients know a fixed list of kinds, and `broker-down` would announce an outage.
    kind: 'key-mismatch',
    about: 'swarm',
    prefix: 'certificate-expiring',
    manual:
      "A broker's certificate or CA [expires soon](../reference/monitoring.md#alarm-lifetime). Renew it; with a hub, run `roost flash --all`.",
  },
  'bridge-down': {
    // As for a certificate, the kind `broker-down` would announce an outage of the swarm's broker.
    kind: 'member-silent',
    about: 'swarm',
    prefix: 'bridge-down',
    graceMs: 20_000,
    holdMs: 2000,
    manual:
      "The hub's [bridge](hub.md#bridge-to-your-broker) has been down for 20 s. Check your other broker, and the login in `bridge`.",
  },
  'hostile-input': {
    kind: 'hostile-input',
    about: 'swarm',
    manual: 'The monitor received [invalid messages](../reference/monitoring.md#invalid-messages).',
  },
  'broker-down': {
    kind: 'broker-down',
    about: 'swarm',
    severity: 'critical',
    graceMs: 1000,
    manual: 'The broker has been unreachable for 1 s.',
  },
  'robot-left-on-pad': { ...REPORTED_CRITICAL, about: 'pad', suffix: 'robot-left-on-pad' },
  'wrong-pad': { ...REPORTED, about: 'robot', suffix: 'mixed-up', holdMs: 0 },
  'members-disagree': { ...REPORTED_CRITICAL, about: 'zone', suffix: 'members-disagree' },
  'link-down': { ...REPORTED, about: 'zone' },
  'all-links-down': { ...REPORTED_CRITICAL, about: 'zone', suffix: ALL_LINKS_DOWN },
} as const satisfies Record<string, MonitorAlarmRecord>;

export type MonitorCode = keyof typeof MONITOR_ALARMS;
export type SubjectOf<Code extends MonitorCode> = Subjects[(typeof MONITOR_ALARMS)[Code]['about']];

/** The codes that no member reports. */
export const MONITOR_CODES = (Object.keys(MONITOR_ALARMS) as MonitorCode[]).filter(
  (code) => !ALARM_CODES.includes(code as never),
);

export function alarmId<Code extends MonitorCode>(code: Code, subject: SubjectOf<Code>): AlarmId {
  const { kind, prefix = kind, suffix }: MonitorAlarmRecord = MONITOR_ALARMS[code];
  const about: Subjects[keyof Subjects] = subject;
  if (about === null) return prefix as AlarmId;
  return joinId(prefix, about.id, suffix ?? (about.kind === 'zones' ? about.variant : undefined));
}

/** The ID of an alarm that a member reports. That of its first alarm has no code. */
export function reportedAlarmId(member: string, code?: string): AlarmId {
  return joinId(REPORTED.kind, member, code);
}

/** Identifies a problem across restarts, after which a member's alarms may swap their IDs. */
export function problemKey({
  id,
  member,
  code,
}: Pick<AlarmView, 'id' | 'member' | 'code'>): string {
  return member !== null && id.startsWith(reportedAlarmId(member)) ? `${member} ${code}` : id;
}

function joinId(prefix: string, subject: string, suffix: string | undefined): AlarmId {
  return (
    suffix === undefined ? `${prefix}:${subject}` : `${prefix}:${subject}:${suffix}`
  ) as AlarmId;
}

/** The fields of an alarm that follow from its record and its subject. */
export function alarmFields<Code extends MonitorCode>(code: Code, subject: SubjectOf<Code>) {
  const { kind, about, severity = 'warning' }: MonitorAlarmRecord = MONITOR_ALARMS[code];
  const { zone, member, pad } = subjectFields(subject);
  const id = alarmId(code, subject);
  // An alarm about the use of a pad does not blame its controller.
  return { id, kind, code, severity, zone, member: about === 'pad' ? null : member, pad };
}

export function subjectFields(
  subject: Subjects[keyof Subjects],
): Pick<AlarmView, 'zone' | 'member' | 'pad'> {
  if (subject === null || subject.kind === 'zones')
    return { zone: subject?.id ?? null, member: null, pad: null };
  const { kind, id, zone } = subject;
  return { zone, member: id, pad: kind === 'pads' ? id : null };
}

export function fixFields(fix: Fix): Pick<AlarmView, 'mend' | 'fix'> {
  return { mend: fixText(fix), ...(commandsIn(fix).length > 0 && { fix: partsOf(fix) }) };
}
