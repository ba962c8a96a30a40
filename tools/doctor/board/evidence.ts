/** Reads the evidence file that the member's service keeps (firmware/service/evidence-file.ts). */

import {
  EVIDENCE_FILES,
  type EvidenceEntry,
  parseEvidence,
} from '../../../firmware/service/index.ts';
import { plural } from '../../../src/common/format.ts';
import { ok, type Row, warn } from '../row.ts';
import { textOf } from './files.ts';

export type Evidence = readonly EvidenceEntry[];

/** Empty if there is no file, or if this user cannot read it. */
export function readEvidence(state: string): Evidence {
  return EVIDENCE_FILES.flatMap((name) => parseEvidence(textOf(state, name) ?? ''));
}

/** The slowest save since the member last started, or null. */
export function slowestSaveMs(evidence: Evidence): number | null {
  const saves = lastRun(evidence).filter(({ event }) => event === 'slowest-save');
  if (saves.length === 0) return null;
  return Math.max(...saves.map(({ detail }) => Number.parseInt(detail, 10) || 0));
}

/** Reports how the member's previous run ended. Null without evidence. */
export function evidenceRow(evidence: Evidence, state: string): Row | null {
  const run = lastRun(evidence);
  if (run.length === 0) return null;
  const file = `${state}/${EVIDENCE_FILES[1]}`;
  const last = evidence.at(-run.length - 1);
  if (last === undefined || last.event === 'stop') {
    const boots = new Set(evidence.map(({ boot }) => boot)).size;
    return ok('evidence', `${file} covers ${plural(boots, 'boot')} since ${evidence[0]!.time}`);
  }
  const { boot, time } = run[0]!;
  const cause =
    last.boot === boot ? 'the member crashed or was killed' : 'the board lost power or was reset';
  return warn(
    'evidence',
    `${cause} before ${time}; the last entry was: ${last.event} ${last.detail}`.trim(),
    `if this was unexpected, read the earlier entries: sudo tail -n 30 ${file}`,
  );
}

function lastRun(evidence: Evidence): Evidence {
  const start = evidence.findLastIndex(({ event }) => event === 'start');
  return evidence.slice(Math.max(0, start));
}
