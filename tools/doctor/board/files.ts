/**
 * What the kernel tells in small files. A machine that lacks one says nothing about that thing, so a missing file is no
 * trouble. Paths count from `root`, which is another folder in tests.
 */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** Text without the white space around it; null when it cannot be read. */
export function textOf(root: string, path: string): string | null {
  try {
    // The device tree ends its texts with a zero byte.
    return readFileSync(join(root, path), 'utf8').replaceAll('\0', '').trim();
  } catch {
    return null;
  }
}

/** Null when it is no number, or cannot be read. */
export function numberOf(root: string, path: string): number | null {
  const text = textOf(root, path);
  if (text === null || text === '') return null;
  const value = Number(text);
  return Number.isFinite(value) ? value : null;
}

/** Names in a folder, in order; none when there is no such folder. */
export function namesIn(root: string, folder: string): string[] {
  try {
    return readdirSync(join(root, folder)).sort();
  } catch {
    return [];
  }
}

/** Runs a program; its output, or null when it isn't there or fails. */
export type Ask = (program: string, args: readonly string[]) => string | null;
