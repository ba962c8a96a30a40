/** What a member tells of an update, retained: how far it is, and in the end what came of it. */

import { plainLine } from '../../src/runtime/plain-text.ts';

export const PHASES = [
  /** Files are on their way. */
  'receiving',
  /** All is there; the board's guard looks at it and puts it in place. */
  'checking',
  /** The new release runs, and has to get well. */
  'trial',
  'good',
  'rolled-back',
  'refused',
  'aborted',
] as const;
export type Phase = (typeof PHASES)[number];

/** After these nothing more comes. */
export const LAST_PHASES: readonly Phase[] = ['good', 'rolled-back', 'refused', 'aborted'];

export interface Progress {
  readonly v: 1;
  /** Id of the order; null where it was none that could be read. */
  readonly order: string | null;
  readonly release: string | null;
  readonly phase: Phase;
  /** Of the files that the board does not have already. */
  readonly bytes: number;
  readonly totalBytes: number;
  /** The reason, or what it waits for. */
  readonly message: string | null;
  /** Wall clock of the member, in ms. */
  readonly t: number;
}

const MAX_PROGRESS_BYTES = 8192;
const MAX_MESSAGE = 2000;

/** Null for what is none. */
export function readProgress(payload: Uint8Array): Progress | null {
  if (payload.length > MAX_PROGRESS_BYTES) return null;
  try {
    const value = JSON.parse(Buffer.from(payload).toString('utf8')) as Progress;
    const { v, order, release, phase, bytes, totalBytes, message, t } = value;
    const isSound =
      v === 1 &&
      isTextOrNull(order) &&
      isTextOrNull(release) &&
      PHASES.includes(phase) &&
      [bytes, totalBytes, t].every((number) => Number.isFinite(number)) &&
      isTextOrNull(message);
    if (!isSound) return null;
    const said = message === null ? null : plainLine(message);
    return { v, order, release, phase, bytes, totalBytes, message: said, t };
  } catch {
    return null;
  }
}

export function progressText(progress: Progress): string {
  const message = progress.message?.slice(0, MAX_MESSAGE) ?? null;
  return JSON.stringify({ ...progress, message });
}

function isTextOrNull(value: unknown): boolean {
  return value === null || typeof value === 'string';
}
