/** The result of one `roost doctor` check, and its formatting. */

import { styleText } from 'node:util';

export interface Row {
  /** The check's name, in a word or two. */
  readonly check: string;
  readonly status: 'ok' | 'warn' | 'fail';
  readonly detail: string;
  /** The suggested fix; null if the check passed. */
  readonly mend: string | null;
}

export function ok(check: string, detail: string): Row {
  return { check, status: 'ok', detail, mend: null };
}

/** A problem that does not stop a member from running. */
export function warn(check: string, detail: string, hint: string): Row {
  return { check, status: 'warn', detail, mend: hint };
}

/** A problem that stops a member from running, or one of its connections from working. */
export function failed(check: string, detail: string, hint: string): Row {
  return { check, status: 'fail', detail, mend: hint };
}

const COLOURS = { ok: 'green', warn: 'yellow', fail: 'red' } as const;

/** Formats the rows, in colour if `stream` supports it. */
export function rowsText(rows: readonly Row[], stream: NodeJS.WriteStream): string {
  const width = Math.max(...rows.map(({ check }) => check.length));
  const indent = ' '.repeat(4 + 2 + width + 2);
  const lines = rows.flatMap(({ check, status, detail, mend: hint }) => {
    const label = styleText(COLOURS[status], status.padEnd(4), { stream });
    const line = `${label}  ${check.padEnd(width)}  ${detail}`;
    return hint === null ? [line] : [line, `${indent}${hint}`];
  });
  return `${lines.join('\n')}\n`;
}
