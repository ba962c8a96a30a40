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

type Line = readonly [level: keyof Log, text: string];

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
    else this.write(lineOf(record, `${isCorridor ? 'corridor' : 'pad'} ${pad}`));
  }

  /** Logs a notable reason to stop working, unless that would repeat the last one. */
  takeRest(reason: unknown): void {
    const note = noteOf('restReason', reason);
    if (note === null || note === this.restNote) return;
    this.restNote = note;
    this.log.info(notesText([note]));
  }

  private write(line: Line | null): void {
    if (line) this.log[line[0]](line[1]);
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
    const charge = { pad, before: before ?? after, after, lengthMs, reason, notes: this.notes };
    this.write(exitLine(chargeText(charge), reason));
  }
}

/** Null for an event that is not logged. */
function lineOf(record: TraceRecord, at: string): Line | null {
  const { event, pad, robot } = record;
  const reason = String(record.reason);
  switch (event) {
    case 'leader':
      return ['info', `${record.leader} is the leader`];
    case 'mint':
      if (RECOVERIES[reason])
        return ['warn', `restarted the queue for ${at}: ${RECOVERIES[reason]}`];
      return ['debug', `new token for ${at}: ${reason}`];
    case 'waiting': {
      const wait = readWait(record);
      return wait && [waitText(wait).needsAction ? 'warn' : 'info', waitSentence(wait)];
    }
    case 'enter':
      return ['info', `admitted to ${at}`];
    case 'exit':
      return exitLine(
        `left ${at}${reason === 'done' ? '' : ` because ${exitText(reason)}`}`,
        reason,
      );
    case 'admit':
      return ['info', `admitted ${robot} to ${at}`];
    case 'readmit':
      return ['info', `${robot} keeps the turn on ${at} that it had before the restart`];
    case 'charge': {
      const level = record.status === 'missed' ? 'warn' : 'info';
      return [level, `request to charge: ${requestText(record)}`];
    }
    case 'wake': {
      if (record.seconds === 0) return ['info', `stopped waking the robot on pad ${pad}`];
      const power = `pad ${pad} is powered for up to ${record.seconds} s`;
      return ['warn', `waking a robot with an empty battery: ${power}`];
    }
    case 'release':
      return ['info', `the turn of ${robot} on ${at} ended because ${RELEASES[reason] ?? reason}`];
    case 'refuse':
      return ['debug', `refused ${robot}: ${at}: ${reason}`];
    case 'service':
      return ['warn', `pad ${pad} is ${SERVICES[String(record.service)] ?? record.service}`];
    case 'suspect':
      return ['warn', `${record.member} is not responding`];
    case 'alarm':
      return ['error', `alarm: ${reason} [${record.code}]`];
    case 'body':
      return ['debug', `${record.phase}, battery ${record.battery} %`];
    default:
      return null;
  }
}

function exitLine(text: string, reason: string): Line {
  const level = PLANNED_EXITS.has(reason) ? 'info' : 'warn';
  return [level, reason === 'done' ? text : `${text} [${reason}]`];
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
