/**
 * Reports the monitor's alarms to the log, to webhooks and commands, and to the problem sensor. What was
 * reported and what is still undelivered is saved, so a restart neither repeats nor loses anything.
 */

import { plural } from '../../src/common/format.ts';
import type { AlarmGroup } from '../view/alarm-groups.ts';
import type { MonitorCode } from '../view/alarm-records.ts';
import { isRemoved, memberOf, namesOf } from '../view/members.ts';
import type { AlarmView, MemberView, SwarmView } from '../view/view.ts';
import { AlarmTracker, type Report } from './alarm-tracker.ts';
import { createNotification, type Notification, type NotificationFacts } from './notification.ts';
import { Outbox, type SavedOutbox, type Target } from './outbox.ts';
import { PlannedStops, type SavedStop } from './planned-stops.ts';
import { Removals } from './removals.ts';

export interface NotifierState {
  readonly reported: readonly AlarmGroup[];
  readonly stops: readonly SavedStop[];
  /** The members whose removal was reported. Earlier releases do not save this. */
  readonly removed?: readonly string[];
  /** One for each target, in order. */
  readonly outboxes: readonly SavedOutbox[];
}

export interface NotifierOptions {
  readonly swarm: string;
  readonly targets: readonly Target[];
  /** The IDs of the members in the swarm file. */
  readonly listed?: readonly string[];
  /** The state that an earlier run with the same targets saved. */
  readonly saved: NotifierState | null;
  readonly log: { info(text: string): void; warn(text: string): void };
  save(state: NotifierState): void;
  /** Called at the start and after each report, with the alarms that were raised and not cleared. */
  onActive(groups: readonly AlarmGroup[]): void;
  /** A monotonic clock. */
  nowMs(): number;
  wallMs(): number;
  newId(): string;
  /** The current address of the page, which may change with the network. */
  pageUrl?(): string | undefined;
}

export class Notifier {
  private readonly options: NotifierOptions;
  private readonly tracker: AlarmTracker;
  private readonly stops: PlannedStops;
  private readonly removals: Removals;
  private readonly outboxes: readonly Outbox[];

  constructor(options: NotifierOptions) {
    const { targets, saved, log, nowMs } = options;
    this.options = options;
    this.tracker = new AlarmTracker(log, saved?.reported);
    this.stops = new PlannedStops(saved?.stops ?? [], nowMs());
    this.removals = new Removals(options.listed ?? [], saved?.removed ?? [], nowMs());
    this.outboxes = targets.map(
      (target, index) =>
        new Outbox({
          ...options,
          target,
          saved: saved?.outboxes[index],
          summarize: (lost) => this.summarize(lost),
          onChange: () => this.save(),
        }),
    );
    options.onActive(this.tracker.reported);
  }

  /** A member has accepted the command `stop`, which `roost shutdown` sends. */
  onStopAccepted(id: string): void {
    this.stops.noteAccepted(id);
  }

  /** `roost shutdown` has stopped every zone, and no member has started since. */
  get isSwarmStopped(): boolean {
    return this.stops.isSwarmStopped;
  }

  /** Queues a notification that concerns only one of the targets. */
  sendTo(target: Target, notification: Notification): void {
    this.outboxes[this.options.targets.indexOf(target)]!.add(notification);
    this.save();
  }

  /** Call once a second. `all` is the uncapped list. */
  update(all: readonly AlarmView[], view: SwarmView): void {
    // This alarm only bridges the time until a robot is heard or missed.
    const alarms = all.filter(({ code }) => code !== ('robot-unheard' satisfies MonitorCode));
    const nowMs = this.options.nowMs();
    const reported = this.tracker.reported.flatMap((one) => [one.cause, ...one.consequences]);
    const haveStopsChanged = this.stops.update(view, nowMs, [...alarms, ...reported]);
    const isPlanned = (alarm: AlarmView) => alarm.deferred === true || this.stops.explains(alarm);
    const reports = this.tracker.update(
      { alarms: uncoverDeferred(this.stops.uncover(alarms)), view, isPlanned },
      nowMs,
    );
    const removedBefore = this.removals.reported.length;
    const notices = this.removals.update(alarms, view, nowMs);
    for (const { cause } of notices) this.options.log.warn(cause.text);
    if (notices.length > 0) reports.push({ event: 'raised', groups: notices });
    for (const report of reports) {
      const notification = this.create({ ...report, note: this.noteFor(report, view) });
      for (const outbox of this.outboxes) outbox.add(notification);
    }
    if (reports.length > 0) this.options.onActive(this.tracker.reported);
    const hasReturned = this.removals.reported.length < removedBefore;
    if (reports.length > 0 || haveStopsChanged || hasReturned) this.save();
    for (const outbox of this.outboxes) outbox.tick();
  }

  close(): void {
    for (const outbox of this.outboxes) outbox.close();
  }

  /** Keeps a cleared alarm from reading as better news than it is. */
  private noteFor({ event, groups }: Report, view: SwarmView): string {
    if (event !== 'cleared') return '';
    const ids = new Set(groups.map(({ cause }) => cause.member ?? cause.pad));
    const members = [...ids].flatMap((id) => memberOf(view, id) ?? []);
    const line = (label: string, some: readonly MemberView[]): string[] => {
      const names = some.map(({ id }) => id).map(namesOf(view));
      const who = names.length > 3 ? `${names.length} members` : names.join(', ');
      return names.length > 0 ? [`${label}: ${who}.`] : [];
    };
    const active = this.tracker.reported.length;
    return [
      ...line(
        'Acknowledged by an operator, and still offline',
        members.filter(({ looked }) => looked),
      ),
      ...line('Removed from the swarm, and no longer monitored', members.filter(isRemoved)),
      ...(active > 0 ? [`Still active: ${plural(active, 'other alarm')}.`] : []),
    ].join('\n');
  }

  private summarize(lost: number): Notification {
    const note = `${plural(lost, 'earlier notification')} could not be delivered. See the monitor's log.`;
    return this.create({ event: 'summary', groups: this.tracker.reported, note });
  }

  private create(facts: Pick<NotificationFacts, 'event' | 'groups' | 'note'>): Notification {
    const { swarm, newId, wallMs, pageUrl } = this.options;
    return createNotification({
      ...facts,
      swarm,
      id: newId(),
      atMs: wallMs(),
      pageUrl: pageUrl?.(),
    });
  }

  private save(): void {
    this.options.save({
      reported: this.tracker.reported,
      stops: this.stops.saved,
      removed: this.removals.reported,
      outboxes: this.outboxes.map(({ saved }) => saved),
    });
  }
}

/** Robots wait longer during maintenance. Any other consequence of a deferred alarm is reported itself. */
function uncoverDeferred(alarms: readonly AlarmView[]): readonly AlarmView[] {
  const deferred = new Set(alarms.filter((alarm) => alarm.deferred).map(({ id }) => id));
  if (deferred.size === 0) return alarms;
  return alarms.map((alarm) => {
    const { causedBy = '', ...uncovered } = alarm;
    const canWait = alarm.deferred || alarm.kind === 'long-wait' || alarm.kind === 'token-old';
    return deferred.has(causedBy) && !canWait ? uncovered : alarm;
  });
}
