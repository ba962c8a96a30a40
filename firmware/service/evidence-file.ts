/**
 * The board's record of incidents, which outlives a power cut, unlike the journal in memory.
 *
 * Each line is `TIME BOOT+UPTIME EVENT DETAIL`. The boot ID and the uptime order the lines on a
 * board whose clock is wrong. The file is only appended to, so a power cut damages at most its end.
 */

import { readFileSync } from 'node:fs';
import { open, rename, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { attempt } from '../platform/errors.ts';

/** The older file first. */
export const EVIDENCE_FILES = ['evidence.log.1', 'evidence.log'] as const;
const MAX_FILE_BYTES = 64 * 1024;

export interface EvidenceEntry {
  readonly time: string;
  readonly boot: string;
  readonly uptimeSeconds: number;
  readonly event: string;
  readonly detail: string;
}

export function evidenceLine({ time, boot, uptimeSeconds, event, detail }: EvidenceEntry): string {
  return `${`${time} ${boot}+${uptimeSeconds}s ${event} ${detail}`.trimEnd()}\n`;
}

/** Skips damaged lines. */
export function parseEvidence(text: string): EvidenceEntry[] {
  const lines = text.matchAll(/^([\dT:-]{19}Z) (\w+)\+(\d+)s ([a-z-]+) ?(\P{Cc}*)$/gmu);
  return [...lines].map(([, time = '', boot = '', uptime, event = '', detail = '']) => ({
    time,
    boot,
    uptimeSeconds: Number(uptime),
    event,
    detail,
  }));
}

/** Rejects with the system's error. */
export async function appendEvidence(folder: string, text: string): Promise<void> {
  const path = join(folder, EVIDENCE_FILES[1]);
  const { size } = await stat(path).catch(() => ({ size: 0 }));
  if (size + Buffer.byteLength(text) > MAX_FILE_BYTES)
    await rename(path, join(folder, EVIDENCE_FILES[0]));
  const file = await open(path, 'a', 0o600);
  try {
    await file.writeFile(text);
    await file.datasync();
  } finally {
    await file.close();
  }
}

/** The first digits of the ID that the kernel draws at each boot. */
export function bootId(root: string): string {
  const path = join(root, 'proc/sys/kernel/random/boot_id');
  return attempt(() => readFileSync(path, 'utf8').slice(0, 8)) ?? 'unknown';
}
