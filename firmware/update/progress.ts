/** The retained `progress` message: how far a member's update is, and finally its outcome. */

import { plainLine } from '../../src/common/plain-text.ts';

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

/** Returns null for a malformed payload. */
export function readProgress(payload: Uint8Array): Progress | null {
  if (payload.length > MAX_PROGRESS_BYTES) return null;
  try {
    const value = JSON.parse(Buffer.from(payload).toString('utf8')) as Progress;
    const { v, order, release, phase, bytes, totalBytes, message, t } = value;
    const isValid =
      v === 1 &&
      isTextOrNull(order) &&
      isTextOrNull(release) &&
      PHASES.includes(phase) &&
      [bytes, totalBytes, t].every((number) => Number.isFinite(number)) &&
      isTextOrNull(message);
    if (!isValid) return null;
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
