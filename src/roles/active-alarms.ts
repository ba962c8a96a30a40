/** A member's active alarms. Each is reported when it is raised, and listed in the member's state. */
import {
  type Alarm,
  type AlarmCode,
  alarmText,
  codesWith,
  type DiskReport,
  type Member,
  type MemberConfig,
  memberId,
  type PadIndex,
  withBystanders,
} from '../protocol/index.ts';
import { type Problems, problemFields, withCode } from './body.ts';
import type { RoleOutput } from './role.ts';
import type { AlarmStatus } from './status.ts';

/** What an alarm can be about, most severe first. Only `left` can have several alarms. */
const TOPICS = [
  'fault',
  'disk',
  'fork',
  'stranded',
  'pad',
  'left',
  'body',
  'cable',
  'battery',
  'charge',
  'contacts',
  'member',
  'map',
  'crash',
  'dock',
  'way',
  'deadline',
  'gauge',
  'signal',
  'wear',
  'time',
  'speed',
] as const;

type Topic = (typeof TOPICS)[number];

/** A disk is reported after this many saves in a row that took this long. One stall is normal. */
const SLOW_SAVES = { count: 3, ms: 2000 } as const;

const OBSTRUCTED_CODES = codesWith('obstructed');
/** A state must fit a radio's report, however many robots rest. */
const MAX_BYSTANDERS = 5;

export class ActiveAlarms {
  private readonly active = new Map<Topic, Alarm & { readonly pad?: PadIndex }>();
  /** By pad: the robot that was left on it. */
  private readonly left = new Map<
    PadIndex,
    Alarm & { readonly pad: PadIndex; readonly robot: string }
  >();
  /** By code and pad. A lasting alarm is set again at every step. */
  private readonly defaultTexts = new Map<string, string>();
  private resting: readonly string[] = [];
  private slowSaves = { count: 0, last: 0 };
  private readonly config: MemberConfig;
  private readonly emit: (output: RoleOutput) => void;

  constructor(config: MemberConfig, emit: (output: RoleOutput) => void) {
    this.config = config;
    this.emit = emit;
  }

  get id(): string {
    return memberId(this.config.roster, this.config.self);
  }

  /** Whether the topic has an alarm, or that particular one. */
  has(topic: Topic, code?: AlarmCode): boolean {
    return code ? this.active.get(topic)?.code === code : this.active.has(topic);
  }

  /** Replaces the topic's alarm, or clears it for null. `reason` defaults to the code's text. */
  set(
    topic: Topic,
    code: AlarmCode | null,
    pad: PadIndex | null = null,
    reason?: string | null,
  ): void {
    if (code === null) {
      if (this.active.size > 0) this.active.delete(topic);
      return;
    }
    const before = this.active.get(topic);
    const text = reason ?? this.defaultText(code, pad);
    const alarm = { code, reason: text, ...(pad !== null && { pad }) };
    this.active.set(topic, alarm);
    if (text !== before?.reason) this.emit({ do: 'event', event: { event: 'alarm', ...alarm } });
  }

  noteBody(problems: Problems): void {
    const { fault, faultCode = 'other-fault', alarm, alarmCode = 'other-alarm' } = problems;
    this.set('fault', fault == null || problems.isStarting ? null : faultCode, null, fault);
    this.set('body', alarm == null ? null : alarmCode, null, alarm);
  }

  /** The robot's moves at a pad keep failing. */
  get isObstructed(): boolean {
    const { active } = this;
    return (
      active.size > 0 && [...active.values()].some(({ code }) => OBSTRUCTED_CODES.includes(code))
    );
  }

  /** Only the state names these robots, because a second event would count as a second alarm. */
  noteBystanders(resting: readonly string[]): void {
    this.resting = resting.slice(0, MAX_BYSTANDERS);
  }

  /** Raises the alarms that follow from the protocol's state. */
  noteMember(member: Member): void {
    this.set('fork', member.isForked ? 'members-disagree' : null);
    for (const { index: pad } of member.pads) {
      const index = member.robotToReport(pad);
      if (index === null) {
        if (this.left.size > 0) this.left.delete(pad);
        continue;
      }
      const robot = memberId(member.facts.roster, index);
      if (this.left.get(pad)?.robot === robot) continue;
      const reason = `${robot} stopped responding, and may still be on pad ${this.padId(pad)} or in front of it`;
      const alarm = { code: 'robot-left-on-pad', reason, pad } as const;
      this.left.set(pad, { ...alarm, robot });
      this.emit({ do: 'event', event: { event: 'alarm', ...alarm } });
    }
  }

  noteDisk({ error, saveMs, saved }: DiskReport): void {
    const reason = `${alarmText('disk-failed', this.id)}: ${error}`;
    this.set('disk', error === null ? null : 'disk-failed', null, reason);
    if (saved === this.slowSaves.last) return;
    const count = saveMs > SLOW_SAVES.ms ? this.slowSaves.count + 1 : 0;
    this.slowSaves = { count, last: saved };
    this.set('speed', count >= SLOW_SAVES.count ? 'disk-slow' : null);
  }

  /** A pad whose disk has failed admits no robot, so its state shows a fault. */
  withDiskFault(problems: Problems): Problems {
    const disk = this.active.get('disk');
    return disk && (problems.fault == null || problems.isStarting)
      ? { ...problems, fault: disk.reason, faultCode: disk.code, isStarting: false }
      : problems;
  }

  /** The fields of the state topic. */
  describe({ fault, faultCode = 'other-fault', isStarting }: Problems) {
    const alarms: AlarmStatus[] = TOPICS.slice(1)
      .flatMap((topic) =>
        topic === 'left' ? [...this.left.values()] : (this.active.get(topic) ?? []),
      )
      .filter(({ reason, code }) => code !== faultCode || reason !== fault)
      .map(({ pad, ...alarm }) => ({
        ...alarm,
        ...this.causeOf(alarm),
        ...(pad != null && { pad: this.padId(pad)! }),
      }));
    const [first = null] = alarms;
    const about = first?.pad !== undefined && { alarmPad: first.pad };
    return {
      ...problemFields(isStarting ? null : withCode(faultCode, fault), first),
      ...(isStarting && { isStarting }),
      ...about,
      ...(first && { alarms }),
    };
  }

  private causeOf({ code, reason }: Alarm): { reason: string; resting: readonly string[] } | null {
    const { resting } = this;
    if (resting.length === 0 || !OBSTRUCTED_CODES.includes(code)) return null;
    return { reason: withBystanders(reason, resting), resting };
  }

  private defaultText(code: AlarmCode, pad: PadIndex | null): string {
    const key = pad === null ? code : `${code}/${pad}`;
    const text = this.defaultTexts.get(key) ?? alarmText(code, this.id, this.padId(pad));
    this.defaultTexts.set(key, text);
    return text;
  }

  private padId(pad: PadIndex | null): string | undefined {
    return pad === null ? undefined : this.config.roster.pads[pad]!.id;
  }
}
