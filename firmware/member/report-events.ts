/** Logs the member events that matter to an owner. Epochs and fences appear only in traces. */

import type { Roster } from '../../src/protocol/index.ts';
import {
  chargeText,
  NOTABLE_WAIT_MS,
  noteOf,
  notesAfter,
  notesText,
  waitedText,
} from '../../src/runtime/logbook-text.ts';
import { exitText, readWait, waitSentence, waitText } from '../../src/runtime/reason-text.ts';
import { requestText } from '../../src/runtime/request-text.ts';
import type { TraceRecord } from '../../src/runtime/trace.ts';
import type { Log } from '../platform/log.ts';

const SERVICES: Readonly<Record<string, string>> = {
  open: 'in service',
  draining: 'draining: it accepts no new requests',
  held: 'on hold: it admits no robots until it is resumed',
};

const PLANNED_EXITS: ReadonlySet<string> = new Set(['done', 'released', 'shutdown', 'restart']);

const RELEASES: Readonly<Record<string, string>> = {
  released: 'it has left',
  'lease-over': 'it stopped responding',
  restarted: 'it restarted',
};

/** The other reasons for a new token occur in a healthy swarm, or have a separate alarm. */
const RECOVERIES: Readonly<Record<string, string>> = {
  'holder-silent': 'a robot stopped responding',
  'token-stuck': 'the turn could not be passed on',
};

interface LoggedCharge {
  readonly fromMs: number;
  before: number | null;
  after: number | null;
}

/** Remembers how the current wait and turn began, to summarize each when it ends. */
export class EventLog {
  private readonly log: Log;
  private readonly roster: Roster;
  private wait: TraceRecord | null = null;
  private turn: LoggedCharge | null = null;
  /** The level at which the robot parked. A stranded robot gets its turn in that phase. */
  private parkedAt: number | null = null;
  private notes: readonly string[] = [];
  /** The last reason to rest that was logged since the robot worked or had a turn. */
  private restNote: string | null = null;

  constructor(log: Log, roster: Roster) {
    this.log = log;
    this.roster = roster;
  }

  take(record: TraceRecord): void {
    const { event, pad, mono } = record;
    const isCorridor = this.roster.pads.some(({ id, corridor }) => corridor && id === pad);
    this.trackWait(record);
    if (event === 'body') this.trackBody(record);
    if (event === 'enter' && !isCorridor)
      this.turn = { fromMs: mono, before: this.parkedAt, after: null };
    if (event === 'exit' && !isCorridor && this.turn) this.endTurn(this.turn, record);
    else reportEvent(this.log, record, `${isCorridor ? 'corridor' : 'pad'} ${pad}`);
  }

  /** Logs a notable reason to stop working, unless that would repeat the last one. */
  takeRest(reason: unknown): void {
    const note = noteOf('restReason', reason);
    if (note === null || note === this.restNote) return;
    this.restNote = note;
    this.log.info(notesText([note]));
  }

  private trackWait(record: TraceRecord): void {
    const { wait } = this;
    const { event, pad, reason, phase } = record;
    const isNewCause = event === 'waiting' && (pad !== wait?.pad || reason !== wait?.reason);
    const hasLeftQueue = event === 'body' && phase !== 'waiting' && phase !== 'requesting';
    if (!isNewCause && !hasLeftQueue && event !== 'enter') return;
    this.wait = isNewCause ? record : null;
    if (wait && record.mono - wait.mono >= NOTABLE_WAIT_MS)
      this.log.info(waitedText(String(wait.pad), String(wait.reason), record.mono - wait.mono));
  }

  private trackBody(record: TraceRecord): void {
    const { turn } = this;
    const { phase, battery } = record;
    this.notes = notesAfter(this.notes, record);
    if (phase === 'working' || phase === 'approaching') this.restNote = null;
    this.takeRest(record.restReason);
    this.parkedAt = phase === 'parked' && typeof battery === 'number' ? battery : null;
    if (turn === null || typeof battery !== 'number') return;
    if (phase === 'charging') turn.before ??= battery;
    if (phase === 'leaving') turn.after = battery;
  }

  private endTurn({ fromMs, before, after }: LoggedCharge, record: TraceRecord): void {
    this.turn = null;
    const [pad, reason] = [String(record.pad), String(record.reason)];
    const lengthMs = record.mono - fromMs;
    // A robot that never docked has gained nothing.
    logExit(
      this.log,
      chargeText({ pad, before: before ?? after, after, lengthMs, reason, notes: this.notes }),
      reason,
    );
  }
}

function reportEvent(log: Log, record: TraceRecord, at: string): void {
  const { event, pad } = record;
  const reason = String(record.reason);
  switch (event) {
    case 'leader':
      log.info(`${record.leader} is the leader`);
      break;
    case 'mint':
      if (RECOVERIES[reason]) log.warn(`restarted the queue for ${at}: ${RECOVERIES[reason]}`);
      else log.debug(`new token for ${at}: ${reason}`);
      break;
    case 'waiting':
      logWait(log, record);
      break;
    case 'enter':
      log.info(`admitted to ${at}`);
      break;
    case 'exit':
      logExit(log, `left ${at}${reason === 'done' ? '' : ` because ${exitText(reason)}`}`, reason);
      break;
    case 'admit':
      log.info(`admitted ${record.robot} to ${at}`);
      break;
    case 'readmit':
      log.info(`${record.robot} keeps the turn on ${at} that it had before the restart`);
      break;
    case 'charge':
      log[record.status === 'missed' ? 'warn' : 'info'](
        `request to charge: ${requestText(record)}`,
      );
      break;
    case 'wake':
      if (record.seconds === 0) log.info(`stopped waking the robot on pad ${pad}`);
      else
        log.warn(
          `waking a robot with an empty battery: pad ${pad} is powered for up to ${record.seconds} s`,
        );
      break;
    case 'release':
      log.info(`the turn of ${record.robot} on ${at} ended because ${RELEASES[reason] ?? reason}`);
      break;
    case 'refuse':
      log.debug(`refused ${record.robot}: ${at}: ${reason}`);
      break;
    case 'service':
      log.warn(`pad ${pad} is ${SERVICES[String(record.service)] ?? record.service}`);
      break;
    case 'suspect':
      log.warn(`${record.member} is not responding`);
      break;
    case 'alarm':
      log.error(`alarm: ${reason} [${record.code}]`);
      break;
    case 'body':
      log.debug(`${record.phase}, battery ${record.battery} %`);
      break;
    default:
      break;
  }
}

/** Logs each failed assertion once, because the member continues and may repeat it at every step. */
export function assertionLogger(log: Log): (assumption: string) => void {
  const logged = new Set<string>();
  return (assumption) => {
    if (logged.has(assumption)) return;
    logged.add(assumption);
    log.error(
      `internal error: Roost assumed that ${assumption}. The member continues; please report this as a bug [assertion-failed]`,
    );
  };
}

function logWait(log: Log, record: TraceRecord): void {
  const wait = readWait(record);
  if (wait) log[waitText(wait).needsAction ? 'warn' : 'info'](waitSentence(wait));
}

function logExit(log: Log, text: string, reason: string): void {
  log[PLANNED_EXITS.has(reason) ? 'info' : 'warn'](
    reason === 'done' ? text : `${text} [${reason}]`,
  );
}
