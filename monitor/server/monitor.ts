/**
 * The monitor receives all members' telemetry, folds it into one view of the swarm and records the
 * history. It publishes the view to pages and to `hub/state`, and forwards commands.
 *
 * The monitor has no message queue of its own. Under overload, messages back up at the broker,
 * which eventually drops some, and not in the monitor's memory.
 */

import { fixText } from '../../src/protocol/fix.ts';
import type { CommandSender } from '../../src/runtime/command-sender.ts';
import type { History } from '../history/history.ts';
import type { Queries } from '../history/queries.ts';
import type { Ingest } from '../ingest/ingest.ts';
import { LostEvents } from '../ingest/lost-events.ts';
import { whyOutdated } from '../view/alarm-actions.ts';
import type { Measurement, Telemetry } from '../view/telemetry.ts';
import type { SwarmView } from '../view/view.ts';
import type { CommandRequest } from '../view/wire.ts';
import { acknowledge } from './acknowledge.ts';
import { boundedState } from './bounded-state.ts';
import { CommandLog, type CommandParser, requestText } from './command-log.ts';
import { Commander, type CommandResult, failed } from './commander.ts';
import { healthText, type Usage, usageMeter } from './health.ts';
import { LiveBroadcaster } from './live.ts';
import { pagesOf } from './logbook-pages.ts';
import {
  type LogbookReply,
  logbookReplyTopic,
  logbookRequestTopic,
  MAX_PAGED_ENTRIES,
  readLogbookRequest,
} from './logbook-requests.ts';
import type { FoldPort, FrameDecoder, MonitorLink, MonitorPorts, NotifierPort } from './ports.ts';
import { Recorder } from './recorder.ts';

export interface MonitorOptions {
  readonly swarm: string;
  readonly version: string;
  /** Distinguishes several monitors in `hub/health`. */
  readonly name: string;
  readonly ports: MonitorPorts;
  readonly ingest: Ingest;
  readonly fold: FoldPort;
  /** Null disables the history. */
  readonly history: History | null;
  /** One for each zone whose frames the monitor can decode. */
  readonly radios: readonly FrameDecoder[];
  /** Zones by member, from the swarm file. */
  readonly zones: ReadonlyMap<string, string>;
  /** Whether pages may send commands. */
  readonly commands: boolean;
  readonly replyWithinMs: number;
  readonly signer?: CommandSender;
  readonly parseCommand: CommandParser;
  /** Notified of all telemetry, of finished waits and stays, and of each frame's kind. */
  readonly watcher?: MonitorWatcher | null;
  readonly notifier?: NotifierPort | null;
  readonly log: { info(text: string): void; warn(text: string): void };
}

interface MonitorWatcher {
  onTelemetry(telemetry: Telemetry): void;
  onMeasurement(measurement: Measurement): void;
  onFrame(kind: string): void;
}

/** Changes are collected ten times a second while a page is open, and less often otherwise. */
const PUMP_MS = 100;
const UNWATCHED_PUMPS = 5;
const FOLD_TICK_PUMPS = 5;
const FLUSH_MS = 500;
const SECOND_MS = 1000;
const TRIM_MS = 5000;
const TRIM_AGAIN_MS = 50;
const FIGURES_MS = 10_000;
/** Clients repeat a request that exceeds this limit. */
const LOGBOOKS_A_SECOND = 10;
/** A longer logbook counts as several requests. */
const ENTRIES_PER_REQUEST = 500;
const REPUBLISH_STATE_MS = 30_000;
/** In a larger swarm, messages are handled in batches, and the view is updated less often. */
const LARGE_SWARM_MEMBERS = 500;
const LARGE_BATCH_MS = 50;
const LARGE_PUMP_MS = 200;
const LARGE_STATE_MS = 5000;

const utf8 = new TextEncoder();

export class Monitor {
  private readonly options: MonitorOptions;
  private readonly link: MonitorLink;
  private readonly live = new LiveBroadcaster();
  private readonly recorder: Recorder;
  private readonly commander: Commander;
  private readonly commandLog: CommandLog | null;
  private readonly logbookTopic: string;
  private logbooksThisSecond = 0;
  private readonly sampleUsage: () => Usage;
  private usage: Usage;
  private readonly lost: LostEvents;
  private readonly stops: (() => void)[] = [];
  /** By topic. */
  private readonly radios: ReadonlyMap<string, FrameDecoder>;
  private messages = 0;
  private readonly invalidCounts: Record<string, number> = {};
  /** The broker's state, without the cost of building the whole view. */
  broker: { readonly up: boolean; readonly reason: string | null } = { up: false, reason: null };
  private pumps = 0;
  /** Whether the swarm has changed since `hub/state` was last published. */
  private isStateDirty = true;
  private statePublishedMs = Number.NEGATIVE_INFINITY;
  private closed = false;

  constructor(options: MonitorOptions) {
    this.options = options;
    const { swarm, ports, ingest, history, radios, zones } = options;
    this.radios = new Map(radios.map((radio) => [radio.topic, radio]));
    this.recorder = new Recorder({ history, zones, onEvent: (event) => this.live.event(event) });
    this.sampleUsage = usageMeter(ports);
    this.usage = this.sampleUsage();
    this.lost = new LostEvents((text) => options.log.warn(text));
    this.commander = new Commander({
      ...options,
      publish: (topic, payload) =>
        this.publishCommand(topic, utf8.encode(payload), { retain: false }),
      onStopAccepted: (id) => options.notifier?.onStopAccepted(id),
    });
    this.commandLog =
      history &&
      new CommandLog({
        ...options,
        history,
        wallMs: () => ports.wallMs(),
        zoneOf: (id) => this.recorder.zoneOf(id),
      });
    if (history) options.fold.recall(history.recollection());
    this.logbookTopic = logbookRequestTopic(swarm);
    const forHistory = this.commandLog ? [...this.commandLog.topics, this.logbookTopic] : [];
    this.link = ports.openLink({
      topics: [...ingest.topics, ...this.commander.topics, ...forHistory, ...this.radios.keys()],
      ...(this.isLarge && { batchMs: LARGE_BATCH_MS }),
      will: { topic: this.topic('health'), payload: this.offline() },
      onUp: (node) => this.onUp(node ?? null),
      onDown: (reason) => this.onDown(reason),
      onMessage: (topic, payload, retained) => this.take(topic, payload, retained),
    });
    this.stops.push(
      ports.every(this.isLarge ? LARGE_PUMP_MS : PUMP_MS, () => this.pump()),
      ports.every(FLUSH_MS, () => history?.flush()),
      ports.every(SECOND_MS, () => this.onSecond()),
      ports.every(FIGURES_MS, () => this.figures()),
      ports.every(TRIM_MS, () => this.trim()),
    );
  }

  private get isLarge(): boolean {
    return this.options.zones.size > LARGE_SWARM_MEMBERS;
  }

  /** Null if the monitor keeps no history. */
  get queries(): Queries | null {
    return this.options.history?.queries ?? null;
  }

  /** Counts of discarded messages, by reason. */
  get dropped(): Readonly<Record<string, number>> {
    return { ...this.options.ingest.dropped, ...this.invalidCounts };
  }

  wallMs(): number {
    return this.options.ports.wallMs();
  }

  view(): SwarmView {
    return this.options.fold.view();
  }

  /** A Snapshot as JSON. */
  snapshot(): string {
    // The view may be newer than its sequence number. That is safe: deltas are idempotent.
    return this.live.snapshot(this.view(), this.options.commands);
  }

  /** Subscribes to deltas, ticks and events as JSON. Returns a function that unsubscribes. */
  listen(onText: (text: string) => void): () => void {
    return this.live.listen(onText);
  }

  /** Sends a command to a member and waits for the reply. `by` is recorded in the history. */
  async command(request: CommandRequest, by: string): Promise<CommandResult> {
    const { history, log } = this.options;
    const { verb, member } = request;
    log.info(requestText({ ...request, by }));
    const view = this.view();
    const row = this.commandLog?.begin(
      { ...request, by },
      { isPad: Object.hasOwn(view.pads, member) },
    );
    history?.flush();
    const result = await this.execute(request, by, view);
    const outcome = result.outcome === 'unknown' ? 'refused' : result.outcome;
    if (row !== undefined) this.commandLog?.end(row, { outcome, error: result.error });
    // The client may query the history immediately after the reply.
    history?.flush();
    if (!result.ok) log.warn(`the command "${verb} ${member}" from ${by} failed: ${result.error}`);
    return result;
  }

  private async execute(
    request: CommandRequest,
    by: string,
    view: SwarmView,
  ): Promise<CommandResult> {
    const { verb, member } = request;
    const outdated = whyOutdated(request, view);
    if (outdated !== null) return failed('refused', outdated);
    if (verb === 'looked') {
      const stateT = this.recorder.stateTimeOf(member);
      const publish = (topic: Uint8Array, payload: Uint8Array): boolean =>
        this.publishCommand(Buffer.from(topic).toString(), payload, { retain: true });
      return acknowledge(view, member, { atMs: this.wallMs(), by, stateT }, { publish });
    }
    const caveat = this.options.fold.caveatOf(request);
    const result = await this.commander.send(request, by, view);
    return result.ok && caveat ? { ...result, warning: fixText(caveat) } : result;
  }

  async close(): Promise<void> {
    if (this.closed) return;
    this.closed = true;
    for (const stop of this.stops) stop();
    this.publishChanges();
    this.commander.close();
    this.publish(this.topic('health'), utf8.encode(this.offline()), { retain: true });
    await this.link.close();
    this.options.history?.close();
  }

  private take(topic: string, payload: Uint8Array, retained: boolean): void {
    const { ingest, fold, watcher } = this.options;
    const radio = this.radios.get(topic);
    this.messages += 1;
    if (radio !== undefined) {
      this.frame(payload, radio);
      return;
    }
    if (topic === this.logbookTopic) {
      if (!retained) this.sendLogbook(payload);
      return;
    }
    if (this.commandLog?.take(topic, payload, retained)) return;
    if (this.commander.takes(topic)) {
      if (!this.commander.take(topic, payload, retained)) this.count('strange-reply');
      return;
    }
    const telemetry = ingest.take(topic, payload, retained);
    if (telemetry === null) return;
    if (telemetry.what === 'looked' && !retained)
      this.commandLog?.takeAcknowledgment(topic, payload);
    this.lost.take(telemetry);
    const atMs = this.wallMs();
    const measurement = fold.take(telemetry, atMs);
    this.recorder.take(telemetry, atMs);
    watcher?.onTelemetry(telemetry);
    if (measurement) watcher?.onMeasurement(measurement);
  }

  private sendLogbook(payload: Uint8Array): void {
    const { history, swarm, name: hub, log, ports } = this.options;
    const request = readLogbookRequest(payload);
    if (history === null || request === null || (request.hub ?? hub) !== hub) return;
    this.logbooksThisSecond += 1;
    if (this.logbooksThisSecond > LOGBOOKS_A_SECOND) return;
    this.publishChanges();
    history.flush();
    const toMs = this.wallMs();
    const span = { fromMs: toMs - request.lengthMs, toMs };
    try {
      const answer = history.queries.logbook(span, request.member, this.view(), MAX_PAGED_ENTRIES);
      this.logbooksThisSecond += Math.floor(answer.entries.length / ENTRIES_PER_REQUEST);
      const reply: LogbookReply = { ...answer, hub, sinceMs: history.status().sinceMs };
      const topic = logbookReplyTopic(swarm, request.client);
      for (const page of pagesOf(reply, ports.newTransaction()))
        this.publish(topic, utf8.encode(page), { retain: false });
    } catch (error) {
      log.warn(`cannot read the logbook of ${request.member}: ${String(error)}`);
    }
  }

  private count(reason: 'strange-frame' | 'strange-reply'): void {
    this.invalidCounts[reason] = (this.invalidCounts[reason] ?? 0) + 1;
  }

  private frame(payload: Uint8Array, radio: FrameDecoder): void {
    const { fold, history, watcher } = this.options;
    const heard = radio.decode(payload);
    if (heard === 'copy') return;
    if (heard === null) {
      this.count('strange-frame');
      return;
    }
    const frame = { atMs: this.wallMs(), zone: radio.zone, bytes: payload.length, ...heard };
    fold.takeFrame(frame);
    history?.frame(frame);
    watcher?.onFrame(frame.kind);
  }

  private pump(): void {
    this.pumps += 1;
    if (this.pumps % FOLD_TICK_PUMPS === 0) this.options.fold.tick(this.wallMs());
    if (!this.live.watched && this.pumps % UNWATCHED_PUMPS !== 0) return;
    this.publishChanges();
    this.live.flushEvents();
  }

  /** Sends the fold's changes to the pages and to the history. */
  private publishChanges(): void {
    const { fold, history } = this.options;
    const changes = fold.changes();
    history?.record(fold, changes, this.broker.up);
    if (changes === null) return;
    const { atMs: _, hub: __, ...ofSwarm } = changes;
    if (Object.keys(ofSwarm).length > 0) this.isStateDirty = true;
    this.live.changed(changes);
  }

  private onSecond(): void {
    const nowMs = this.wallMs();
    const { fold, notifier } = this.options;
    this.lost.tick();
    this.commandLog?.tick(SECOND_MS);
    this.logbooksThisSecond = 0;
    const counts = { messages: this.messages, dropped: { ...this.dropped }, lost: this.lost.total };
    fold.setMonitor(counts);
    this.usage = this.sampleUsage();
    this.live.tick(nowMs);
    const view = this.view();
    notifier?.update(fold.allAlarms(), view);
    if (!this.broker.up) return;
    const changedGapMs = this.isLarge ? LARGE_STATE_MS : 0;
    const gapMs = this.isStateDirty ? changedGapMs : REPUBLISH_STATE_MS;
    if (Math.abs(nowMs - this.statePublishedMs) < gapMs) return;
    const state = boundedState(view);
    if (state === null || !this.publish(this.topic('state'), state, { retain: true })) return;
    this.isStateDirty = false;
    this.statePublishedMs = nowMs;
  }

  private figures(): void {
    const { fold, history } = this.options;
    if (history !== null) {
      if (this.broker.up) history.figures(this.view().figures, this.wallMs());
      const { bytes, sinceMs } = history.status();
      fold.setMonitor({ historyBytes: bytes, historySinceMs: sinceMs });
    }
    this.publishHealth();
  }

  private publishHealth(): void {
    const { name, version, history } = this.options;
    const text = healthText({
      name,
      version,
      messages: this.messages,
      dropped: this.dropped,
      lost: this.lost.total,
      usage: this.usage,
      history: history?.status() ?? null,
      atMs: this.wallMs(),
    });
    this.publish(this.topic('health'), utf8.encode(text), { retain: true });
  }

  /** Trims in small steps, so that messages are handled in between. */
  private trim(): void {
    const { history, ports } = this.options;
    if (this.closed || history === null || !history.trim()) return;
    ports.after(TRIM_AGAIN_MS, () => this.trim());
  }

  private onUp(node: string | null): void {
    this.broker = { up: true, reason: null };
    this.isStateDirty = true;
    this.options.log.info(`connected to the broker${node === null ? '' : ` at ${node}`}`);
    this.options.fold.setBroker(true, null, this.wallMs());
    this.publishChanges();
    this.publishHealth();
  }

  private onDown(reason: string): void {
    if (this.closed) return;
    this.publishChanges();
    this.lost.noteOutage();
    this.broker = { up: false, reason };
    this.options.log.warn(reason);
    this.options.fold.setBroker(false, reason, this.wallMs());
    this.publishChanges();
  }

  private offline(): string {
    return JSON.stringify({ v: 1, status: 'offline', hub: this.options.name });
  }

  private topic(what: 'state' | 'health'): string {
    return `roost/${this.options.swarm}/hub/${what}`;
  }

  private publishCommand(topic: string, payload: Uint8Array, how: { retain: boolean }): boolean {
    this.commandLog?.ignore(topic, payload);
    return this.publish(topic, payload, how);
  }

  private publish(topic: string, payload: Uint8Array, { retain }: { retain: boolean }): boolean {
    return this.link.publish(utf8.encode(topic), payload, retain);
  }
}
