/**
 * Reads the kernel's small files in /proc and /sys. A missing file only means that the machine does
 * not report that value. Paths are relative to `root`, which tests override.
 */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { attempt } from '../../../firmware/index.ts';

/** The file's trimmed text; null if it cannot be read. */
export function textOf(root: string, path: string): string | null {
  // Device tree strings end with a NUL byte.
  return attempt(() => readFileSync(join(root, path), 'utf8').replaceAll('\0', '').trim());
}

/** Null if the file cannot be read or does not hold a number. */
export function numberOf(root: string, path: string): number | null {
  const text = textOf(root, path);
  if (text === null || text === '') return null;
  const value = Number(text);
  return Number.isFinite(value) ? value : null;
}

/** The sorted entries of a folder; empty if the folder does not exist. */
export function namesIn(root: string, folder: string): string[] {
  return attempt(() => readdirSync(join(root, folder)).sort()) ?? [];
}

/** Runs a program and returns its output, or null if it is missing or fails. */
export type QueryProgram = (program: string, args: readonly string[]) => string | null;
