/** Reads the file of a battery log. */
import { isUtf8 } from 'node:buffer';
import { statSync } from 'node:fs';
import { resolve } from 'node:path';
import { configError, decodeText, readBytes } from '../../firmware/config/index.ts';
import { importLog } from '../battery-log/import.ts';
import { type BatteryLog, LogError, type LogSettings, SHORTEN } from '../battery-log/log.ts';
import { tableIn } from '../battery-log/table.ts';
import type { Battery } from '../world/battery-kinds.ts';

const MAX_MEGABYTES = 32;
const HEAD_BYTES = 2 ** 20;
const HINTS = {
  what: 'the file',
  missing: 'check the path of the battery log',
  folder: 'specify a CSV file in it',
};
/** The first bytes of zip (xlsx, ods), xls, gzip, SQLite, ROS bag, PNG, JPEG and PDF files. */
const BINARY =
  /^(504b0304|d0cf11e0|1f8b|53514c697465|894d434150|23524f53424147|89504e47|ffd8ff|25504446)/;

/** The search for advice reads a scenario many times, but a pipe can be read only once. */
const imported = new Map<string, BatteryLog>();

/** Throws ConfigError. */
export function readLog(path: string, settings: LogSettings = {}): BatteryLog {
  const { size, mtimeMs } = versionOf(path);
  if (size > MAX_MEGABYTES * 2 ** 20)
    throw configError(path, `the log exceeds the limit of ${MAX_MEGABYTES} MB`, SHORTEN);
  const key = JSON.stringify([resolve(path), size, mtimeMs, settings]);
  try {
    if (!imported.has(key)) imported.set(key, importLog(textIn(path), path, settings));
    return imported.get(key)!;
  } catch (error) {
    if (!(error instanceof LogError)) throw error;
    throw configError(error.line ? `${path}:${error.line}` : path, error.message, error.fix);
  }
}

/** The logs that these batteries were read from. A scenario itself contains only their curves. */
export function logsOf(batteries: readonly (Battery | undefined)[]): BatteryLog[] {
  return [...imported.values()].filter(({ recording }) =>
    batteries.some((battery) => battery?.recording === recording),
  );
}

function versionOf(path: string): { size: number; mtimeMs: number } {
  try {
    const stats = statSync(path);
    if (stats.isFile()) return stats;
  } catch {
    // Reading the file reports the cause.
  }
  return { size: 0, mtimeMs: 0 };
}

function textIn(path: string): string {
  const { bytes } = readBytes(path, MAX_MEGABYTES * 2 ** 20, HINTS, path);
  if (BINARY.test(Buffer.from(bytes.subarray(0, 8)).toString('hex')))
    throw configError(path, 'the log is not a text file', 'export it as CSV');
  // Excel saves CSV in this code page, unless it is asked for UTF-8.
  const encoding = isUtf8(bytes) ? 'utf-8' : 'windows-1252';
  // The beginning reveals a wrong file, which could take a gigabyte to parse.
  if (bytes.length > HEAD_BYTES) tableIn(decodeText(bytes.subarray(0, HEAD_BYTES), encoding));
  return decodeText(bytes, encoding);
}
