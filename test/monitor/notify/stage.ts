/** A notifier in virtual time, whose alarms, members and targets the test controls. */

import type { Notification } from '../../../monitor/notify/notification.ts';
import { Notifier, type NotifierState } from '../../../monitor/notify/notifier.ts';
import type { Failure, Target } from '../../../monitor/notify/outbox.ts';
import type { AlarmView, MemberView, SwarmView } from '../../../monitor/view/view.ts';

/** The text of an alarm whose member has returned. */
export const BACK = 'is back online';

export class FakeTarget implements Target {
  readonly label = 'the target';
  readonly received: Notification[] = [];
  attempts = 0;
  /** The outcome of the next attempts. */
  failure: Failure | 'hangs' | 'throws' | null = null;

  async send(notification: Notification): Promise<Failure | null> {
    this.attempts += 1;
    if (this.failure === 'hangs') return new Promise(() => {});
    if (this.failure === 'throws') throw new Error('spawn ENOMEM');
    if (this.failure === null) this.received.push(notification);
    return this.failure;
  }

  /** One line for each notification: `raised member-silent:r1`. */
  get lines(): string[] {
    return this.received.map(({ event, alarms }) =>
      [event, ...alarms.map(({ id }) => id)].join(' '),
    );
  }
}

/** `id` is `KIND:MEMBER`, or a kind. */
export function alarm(id: string, more: Partial<AlarmView> = {}): AlarmView {
  const [kind, member = null] = id.split(':') as [AlarmView['kind'], string?];
  return {
    ...{ id, kind, code: `code-of-${kind}`, member, severity: 'critical', sinceMs: 0, pad: null },
    zone: kind === 'broker-down' ? null : 'east',
    ...{ text: `text of ${id}`, mend: `fix for ${id}`, ...more },
  };
}

type FakeMember = { -readonly [Key in keyof MemberView]?: MemberView[Key] };

export class NotifierStage {
  nowMs = 1_800_000_000_000;
  alarms: AlarmView[] = [];
  broker = { up: true, sinceMs: this.nowMs };
  /** Members that are online are heard every second, unless they are stale. */
  readonly members: Record<string, FakeMember> = Object.fromEntries(
    ['r1', 'r2', 'r3', 'p1'].map((id) => [id, { id, zone: 'east', online: true, boot: 1 }]),
  );
  readonly target = new FakeTarget();
  readonly other = new FakeTarget();
  readonly logged: string[] = [];
  /** What the problem sensor shows. */
  active: string[] = [];
  saved: NotifierState | null = null;
  notifier = this.open();

  restart(): void {
    this.notifier.close();
    this.notifier = this.open();
    this.broker = { up: true, sinceMs: this.nowMs };
    for (const member of Object.values(this.members)) member.heardAtMs = null;
  }

  /** Keeps exactly these alarms raised for `seconds`. */
  async hold(seconds: number, ...alarms: AlarmView[]): Promise<void> {
    this.alarms = alarms;
    for (let second = 0; second < seconds; second += 1) {
      this.nowMs += 1000;
      for (const member of Object.values(this.members))
        if (member.online && !member.stale && this.broker.up) member.heardAtMs = this.nowMs;
      this.notifier.update(alarms, this.view());
      for (let turn = 0; turn < 8; turn += 1) await Promise.resolve();
    }
  }

  private view(): SwarmView {
    // A member with a raised alarm about its silence is offline, unless the alarm says otherwise.
    const silent = this.alarms.filter(
      ({ kind, text }) => kind === 'member-silent' && text !== BACK,
    );
    const { p1, ...robots } = Object.fromEntries(
      Object.entries(this.members).map(([id, one]) => [id, { ...one }]),
    );
    for (const { member } of silent) if (member !== null) (robots[member] ?? p1)!.online = false;
    const zones = { east: { id: 'east', leader: 'r3' } };
    return { atMs: this.nowMs, broker: this.broker, zones, robots, pads: { p1 } } as never;
  }

  private open(): Notifier {
    const log = (text: string) => void this.logged.push(text);
    return newNotifier(() => this.nowMs, [this.target, this.other], {
      log: { info: log, warn: log },
      saved: this.saved,
      save: (state) => {
        this.saved = JSON.parse(JSON.stringify(state));
      },
      onActive: (groups) => {
        this.active = groups.map(({ cause }) => cause.id);
      },
    });
  }
}

/** A notifier on a virtual clock. By default, it saves and logs nothing. */
export function newNotifier(
  nowMs: () => number,
  targets: readonly Target[],
  options: Partial<ConstructorParameters<typeof Notifier>[0]> = {},
): Notifier {
  return new Notifier({
    ...{ swarm: 'orchard', targets, nowMs, wallMs: nowMs, newId: () => `n${nowMs()}` },
    ...{ saved: null, save() {}, onActive() {}, log: { info() {}, warn() {} }, ...options },
  });
}
