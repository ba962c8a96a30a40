/** Collects the time that each test file takes, and summarizes it. */

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { TestModule } from 'vitest/node';

interface Time {
  readonly startMs: number;
  readonly endMs: number;
  readonly cpuSeconds: number;
}

type FileTime = Time & { readonly file: string; readonly project: string };

declare module 'vitest' {
  interface TaskMeta {
    /** Measured in the worker, by test/support/setup.ts. */
    time?: Time;
  }
}

const SLOWEST_FILES = 10;

export function timesOf(modules: readonly TestModule[]): FileTime[] {
  return modules.flatMap((module) => {
    const { time } = module.meta();
    return time ? { file: module.relativeModuleId, project: module.project.name, ...time } : [];
  });
}

/** Keeps the times of a run under the name of its arguments, for finding what to shorten. */
export function saveTimes(args: readonly string[], times: readonly FileTime[]): void {
  const folder = join(import.meta.dirname, '../node_modules/.cache/test-times');
  const name =
    args
      .join('')
      .replace(/(--\w+=|\W)+/g, '-')
      .slice(1, 200) || 'unit';
  mkdirSync(folder, { recursive: true });
  const lines = times.map((time) => `${JSON.stringify(time)}\n`);
  writeFileSync(join(folder, `${name}.ndjson`), lines.join(''));
}

/** The total also includes vitest itself, so it exceeds the sum of the projects. */
export function formatTimes(total: Time, files: readonly FileTime[]): string {
  const projects = [...Map.groupBy(files, ({ project }) => project)].map(([project, own]) =>
    row(`${project} (${own.length} ${own.length === 1 ? 'file' : 'files'})`, own),
  );
  const slowest = files
    .toSorted((a, b) => b.endMs - b.startMs - (a.endMs - a.startMs))
    .slice(0, SLOWEST_FILES)
    .map((time) => row(time.file, [time]));
  const rows = [row('all', [total]), ...projects, ...slowest];
  return `\n  CPU s  elapsed s\n${rows.join('')}\n`;
}

function row(name: string, times: readonly Time[]): string {
  const cpu = times.reduce((sum, { cpuSeconds }) => sum + cpuSeconds, 0);
  const startMs = Math.min(...times.map(({ startMs }) => startMs));
  const elapsed = (Math.max(...times.map(({ endMs }) => endMs)) - startMs) / 1000;
  return `${cpu.toFixed(1).padStart(7)}${elapsed.toFixed(1).padStart(11)}  ${name}\n`;
}
