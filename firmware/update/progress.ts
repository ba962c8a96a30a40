/** The retained `progress` message: how far a member's update is, and finally its outcome. */

import { parseJson } from '../../src/common/json.ts';
import { plainLine } from '../../src/common/plain-text.ts';
import { fields, oneOf, orNull, such, TEXT } from '../../src/common/shape.ts';

export const PHASES = [
  /** Files are being transferred. */
  'receiving',
  /** All files have arrived. The board's guard verifies and installs them. */
  'checking',
  /** The new release is running and must pass its health checks. */
  'trial',
  'good',
  'rolled-back',
  'refused',
  'aborted',
] as const;
export type Phase = (typeof PHASES)[number];

/** Phases that end an update. */
export const FINAL_PHASES: readonly Phase[] = ['good', 'rolled-back', 'refused', 'aborted'];

export interface Progress {
  readonly v: 1;
  /** Order id; null if the order could not be read. */
  readonly order: string | null;
  readonly release: string | null;
  readonly phase: Phase;
  /** Counts only the files that the board did not already have. */
  readonly bytes: number;
  readonly totalBytes: number;
  /** The reason for the phase, or what the update is waiting for. */
  readonly message: string | null;
  /** Wall clock of the member, in ms. */
  readonly t: number;
}

const MAX_PROGRESS_BYTES = 8192;
const MAX_MESSAGE = 2000;

const NUMBER = such<number>('not a number', Number.isFinite);
const PROGRESS = fields<Progress>({
  v: oneOf(1),
  order: orNull(TEXT),
  release: orNull(TEXT),
  phase: oneOf(...PHASES),
  bytes: NUMBER,
  totalBytes: NUMBER,
  message: orNull(TEXT.map(plainLine)),
  t: NUMBER,
});

/** Returns null for a malformed payload. */
export function readProgress(payload: Uint8Array): Progress | null {
  if (payload.length > MAX_PROGRESS_BYTES) return null;
  return PROGRESS.read(parseJson(Buffer.from(payload).toString())) ?? null;
}

export function progressText(progress: Progress): string {
  const message = progress.message?.slice(0, MAX_MESSAGE) ?? null;
  return JSON.stringify({ ...progress, message });
}
