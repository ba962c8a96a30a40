/** Logs the member events that matter to an operator. */

import type { Roster } from '../../src/protocol/index.ts';
import { exitText, readWait, waitSentence, waitText } from '../../src/runtime/reason-text.ts';
import type { TraceRecord } from '../../src/runtime/trace.ts';
import type { Log } from '../platform/log.ts';

const SERVICES: Readonly<Record<string, string>> = {
  open: 'in service',
  draining: 'draining: it accepts no new requests',
  held: 'on hold: it admits no robots until it is resumed',
};

const PLANNED_EXITS: ReadonlySet<string> = new Set(['done', 'released', 'shutdown', 'restart']);

/** The reasons for a new token that occur in a healthy swarm. A lost disk has a separate alarm. */
const ROUTINE_MINTS: Readonly<Record<string, string>> = {
  'last-resort': 'issued by the pad controller because no robot passed one on',
  'first-token': 'it is the first one',
  'pad-lost-disk': "the pad's controller is new",
  'holder-restarted': 'its holder has restarted',
  roster: 'the members have changed',
};

export function reportEvents(log: Log, record: TraceRecord, { pads }: Roster): void {
  const { event, pad, fence, reason } = record;
  const isCorridor = pads.some(({ id, corridor }) => corridor && id === pad);
  const padKind = isCorridor ? 'corridor' : 'pad';
  const at = `${padKind} ${pad}, fence ${JSON.stringify(fence)}`;
  switch (event) {
    case 'leader':
      log.info(`${record.leader} is the leader (epoch ${record.epoch})`);
      break;
    case 'mint': {
      const routine = ROUTINE_MINTS[String(reason)];
      log[routine ? 'info' : 'warn'](`new token for ${at}: ${routine ?? reason}`);
      break;
    }
    case 'waiting':
      logWait(log, record);
      break;
    case 'enter':
      log.info(`admitted to ${at}`);
      break;
    case 'exit':
      if (isCorridor && reason === 'done') log.info(`left ${at}: done`);
      else logExit(log, `left ${at}`, String(reason));
      break;
    case 'admit':
      log.info(`admitted ${record.robot} to ${at}`);
      break;
    case 'readmit':
      log.info(`renewed the lease that ${record.robot} held before the restart: ${at}`);
      break;
    case 'wake':
      if (record.seconds === 0) log.info(`stopped waking the robot on pad ${pad}`);
      else
        log.warn(
          `waking a robot with an empty battery: pad ${pad} is powered for up to ${record.seconds} s`,
        );
      break;
    case 'release':
      log.info(`lease of ${record.robot} ended: ${at}: ${reason}`);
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

function logExit(log: Log, where: string, reason: string): void {
  log[PLANNED_EXITS.has(reason) ? 'info' : 'warn'](`${where}: ${reason} (${exitText(reason)})`);
}
