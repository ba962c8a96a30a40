/** Collects the time that each test file takes, and summarizes it for a tier. */

import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import type { Reporter, TestModule } from 'vitest/node';

export interface FileTime {
  readonly file: string;
  readonly group: string;
  readonly startMs: number;
  readonly endMs: number;
  readonly cpuSeconds: number;
}

declare module 'vitest' {
  interface TaskMeta {
    /** Measured in the worker, by test/support/setup.ts. */
    time?: Omit<FileTime, 'file' | 'group'>;
  }
}

const SLOWEST_FILES = 10;

/** Appends a line for each test file to the file that `TEST_TIMES` names. */
export default class TimeReporter implements Reporter {
  onTestModuleEnd(module: TestModule): void {
    const { time } = module.meta();
    if (time === undefined) return;
    const line: FileTime = { file: module.relativeModuleId, group: module.project.name, ...time };
    appendFileSync(process.env.TEST_TIMES!, `${JSON.stringify(line)}\n`);
  }
}

export function readTimes(path: string): FileTime[] {
  const lines = existsSync(path) ? readFileSync(path, 'utf8').split('\n').slice(0, -1) : [];
  return lines.map((line) => JSON.parse(line));
}

/** The tier's total also includes vitest itself, so it exceeds the sum of its groups. */
export function formatTimes(
  tier: string,
  total: Omit<FileTime, 'file' | 'group'>,
  files: readonly FileTime[],
): string {
  const groups = [...Map.groupBy(files, ({ group }) => group)].map(([group, own]) =>
    row(`${group} group (${own.length} ${own.length === 1 ? 'file' : 'files'})`, own),
  );
  const slowest = files
    .toSorted((a, b) => b.endMs - b.startMs - (a.endMs - a.startMs))
    .slice(0, SLOWEST_FILES)
    .map((time) => row(time.file, [time]));
  const rows = [row(`${tier} tier`, [total]), ...groups, ...slowest];
  return `\n  CPU s  elapsed s\n${rows.join('')}\n`;
}

function row(name: string, times: readonly Omit<FileTime, 'file' | 'group'>[]): string {
  const cpu = times.reduce((sum, { cpuSeconds }) => sum + cpuSeconds, 0);
  const startMs = Math.min(...times.map(({ startMs }) => startMs));
  const elapsed = (Math.max(...times.map(({ endMs }) => endMs)) - startMs) / 1000;
  return `${cpu.toFixed(1).padStart(7)}${elapsed.toFixed(1).padStart(11)}  ${name}\n`;
}
