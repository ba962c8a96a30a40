/**
 * The MQTT gateway for radio-only members. It publishes their reports on their own topics, and
 * forwards commands from these topics over the radio.
 *
 * A member is proxied from its first report on. Members with their own network send no reports.
 */
import { isRobot, type MemberIndex, memberId, type Roster } from '../../../src/protocol/index.ts';
import { isRecord } from '../../../src/runtime/trace.ts';
import { type PlainFields, ReportCodec, type ReportContent } from '../../../src/wire/report.ts';
import {
  type ShownEvent,
  unpackCounts,
  unpackEvent,
  unpackState,
} from '../../../src/wire/report-fields.ts';
import type { Command, Report, ServiceFrame } from '../../../src/wire/service-frames.ts';
import { Admissions } from '../admissions.ts';
import { type CommandOutcome, describeCommand } from '../command.ts';
import type { BareCommand } from '../commands.ts';
import type { LocalMember } from '../open-telemetry.ts';
import type { TelemetryOptions } from '../telemetry.ts';
import { MemberProxy, type ProxyLink } from './member-proxy.ts';
import { type CommandDone, PendingCommands } from './pending-commands.ts';
import { Reassembler } from './reassembler.ts';
import type { ReportTimes } from './reports/times.ts';

export interface GatewayOptions
  extends Pick<TelemetryOptions, 'url' | 'swarm' | 'log'>,
    Pick<LocalMember, 'self' | 'timeline' | 'clock'> {
  readonly zone: string;
  readonly roster: Roster;
  readonly times: ReportTimes;
  /** Asks the radio to call `nextCommand` when it has room. */
  readonly wake: () => void;
  /** Counts a received frame that could not be used. */
  readonly onDrop: (reason: GatewayDrop, bytes: number) => void;
  /** Opens the telemetry of one proxied member. */
  readonly open: (options: TelemetryOptions & { readonly expiryMs: number }) => ProxyLink;
}

/**
 * - report-malformed: the report cannot be decoded.
 * - report-odd: a piece does not match the others, or is from an earlier incarnation.
 * - report-for-another: the report names another gateway.
 * - reply-unasked: no command is waiting for the reply.
 */
type GatewayDrop = 'report-malformed' | 'report-odd' | 'report-for-another' | 'reply-unasked';

interface ProxiedMember {
  readonly proxy: MemberProxy;
  readonly admissions: Admissions;
  state: PlainFields | null;
  /** When the member wrote that state, on the gateway's monotonic clock. */
  mono: number;
  frames: PlainFields;
  /** The version that the member has reported, which holds until its next start. */
  release: { readonly version: string; readonly boot: number } | null;
}

/** Published until a member has reported its frame counts. */
const NO_FRAMES: PlainFields = { sent: {}, heard: {}, dropped: {} };

export class Gateway {
  private readonly options: GatewayOptions;
  private readonly id: string;
  private readonly codec: ReportCodec;
  private readonly reassembler = new Reassembler();
  private readonly pendingCommands: PendingCommands;
  private readonly shown = new Map<MemberIndex, ProxiedMember>();
  /** Suppresses duplicates: all connections lose the broker together, for the same reason. */
  private lastWarning: string | null = null;
  private closed = false;

  constructor(options: GatewayOptions) {
    const { roster, self } = options;
    this.options = options;
    this.id = memberId(roster, self);
    this.codec = new ReportCodec(roster);
    this.pendingCommands = new PendingCommands(options);
  }

  nextCommand(): Command | null {
    return this.pendingCommands.next();
  }

  /** Any authenticated frame from this member was received. */
  heard(from: MemberIndex): void {
    this.shown.get(from)?.proxy.heard();
  }

  /** Handles a service frame that `from` sent in its incarnation `boot`. */
  onServiceFrame(from: MemberIndex, serviceFrame: ServiceFrame, boot: number): void {
    if (this.closed || from === this.options.self) return;
    this.heard(from);
    if (serviceFrame.kind === 'report') this.takePiece(from, boot, serviceFrame);
    else if (serviceFrame.kind === 'reply' && !this.pendingCommands.answer(from, serviceFrame))
      this.options.onDrop('reply-unasked', serviceFrame.error.length);
  }

  /** Sends a command over the radio, and calls `done` once. */
  ask(to: MemberIndex, command: BareCommand, done: CommandDone): void {
    this.pendingCommands.ask(to, memberId(this.options.roster, to), command, done);
  }

  /** Publishes `offline` for all members and disconnects, within half a second. */
  async close(): Promise<void> {
    this.closed = true;
    this.pendingCommands.close();
    await Promise.all([...this.shown.values()].map(({ proxy }) => proxy.close()));
  }

  private takePiece(from: MemberIndex, boot: number, piece: Report): void {
    const { clock, onDrop, self } = this.options;
    const report = this.reassembler.push(from, boot, piece, clock.monoMs());
    if (report === 'more') return;
    if (report === 'odd') {
      onDrop('report-odd', piece.bytes.length);
      return;
    }
    const { bytes, sinceMs } = report;
    const content = this.codec.decode(bytes);
    if (content === null) onDrop('report-malformed', bytes.length);
    else if (content.gateway !== self) onDrop('report-for-another', bytes.length);
    else if (!this.show(from, boot, content, sinceMs)) onDrop('report-malformed', bytes.length);
  }

  /** Returns false if any part of the report is malformed. */
  private show(
    from: MemberIndex,
    boot: number,
    { what, fields }: ReportContent,
    mono: number,
  ): boolean {
    const { roster } = this.options;
    switch (what) {
      case 'state': {
        const { ver: version, ...packed } = fields[0]!;
        const state = unpackState(roster, from, packed);
        if (state === null) return false;
        const { release: known, mono: newestMono } = this.shownOf(from);
        // Its last piece was delayed.
        if (mono < newestMono) return true;
        const release = typeof version === 'string' ? { version, boot } : known;
        this.showState(from, { state, mono, release: release?.boot === boot ? release : null });
        return true;
      }
      case 'counts': {
        const frames = unpackCounts(fields[0]!);
        if (frames) this.showState(from, { frames });
        return frames !== null;
      }
      case 'events': {
        const events = fields.map(unpackEvent);
        const sound = events.filter((event) => event !== null && !isRecord(event.event));
        for (const event of sound) this.showEvent(from, event!, mono);
        return sound.length === events.length;
      }
    }
  }

  private showState(
    from: MemberIndex,
    news: Partial<Pick<ProxiedMember, 'state' | 'mono' | 'frames' | 'release'>>,
  ): void {
    const { roster, zone, clock } = this.options;
    const shown = Object.assign(this.shownOf(from), news);
    const { state, mono, frames, release, proxy } = shown;
    // Counts are published only as part of a state.
    if (state === null) return;
    const software = release && { software: { version: release.version } };
    proxy.state({
      v: 1,
      id: memberId(roster, from),
      zone,
      ...state,
      ...shown.admissions.fields(clock),
      frames,
      ...software,
      mono,
      via: this.id,
    });
  }

  private showEvent(from: MemberIndex, shown: ShownEvent, reportedMono: number): void {
    const { clock, roster } = this.options;
    const { event, boot, seq, ageMs, leftMs, fields } = shown;
    const mono = reportedMono - ageMs;
    const t = clock.wallMs() - Math.round(clock.monoMs() - mono);
    const { proxy, admissions } = this.shownOf(from);
    admissions.note({ ...fields, event, mono });
    proxy.event({
      v: 1,
      t,
      mono,
      from: memberId(roster, from),
      boot,
      seq,
      event,
      ...fields,
      ...(leftMs === null ? {} : { until: mono + leftMs }),
      via: this.id,
    });
  }

  private shownOf(from: MemberIndex): ProxiedMember {
    return this.shown.getOrInsertComputed(from, () => ({
      proxy: this.createProxy(from),
      admissions: new Admissions(),
      state: null,
      mono: Number.NEGATIVE_INFINITY,
      frames: NO_FRAMES,
      release: null,
    }));
  }

  private createProxy(from: MemberIndex): MemberProxy {
    const { log, open, times, roster, swarm, clock, timeline, url } = this.options;
    const id = memberId(roster, from);
    log.info(`gateway: publishing telemetry for ${id}`);
    return new MemberProxy({
      timeline,
      silenceMs: times.silenceMs,
      doubtMs: Math.max(times.silenceMs / 2, times.silenceMs - times.commandWithinMs),
      onDoubt: () => this.pendingCommands.probe(from),
      onSilence: () =>
        log.warn(
          `gateway: ${id} is offline: nothing received from it for ${Math.round(times.silenceMs / 1000)} s`,
        ),
      onReturn: () => log.info(`gateway: ${id} is back online`),
      open: () =>
        open({
          url,
          swarm,
          kind: isRobot(roster, from) ? 'robots' : 'pads',
          id,
          expiryMs: times.silenceMs,
          // A repeated state keeps its `mono`, which orders it among the member's events.
          moment: () => ({ t: clock.wallMs() }),
          onCommand: async (command) => {
            const outcome = await new Promise<CommandOutcome>((done) =>
              this.ask(from, command, done),
            );
            const error = outcome.status === 'ok' ? null : outcome.error;
            // Sender and reason are too long for the radio, so the gateway logs them.
            log.warn(`gateway: ${id}: ${describeCommand(command, error)}`);
            return outcome;
          },
          log: {
            info: () => {
              this.lastWarning = null;
            },
            warn: (message) => this.warnOnce(message),
          },
        }),
    });
  }

  private warnOnce(message: string): void {
    if (message === this.lastWarning) return;
    this.lastWarning = message;
    this.options.log.warn(`gateway: ${message}`);
  }
}
