/** Bench output for pipes and single commands, as plain text or JSON lines. */

import type { BenchReadings } from './boards/readings.ts';
import type { Row } from './rows.ts';
import type { SessionDialog } from './session.ts';

export interface Streams {
  out(text: string): void;
  err(text: string): void;
}

/** Writes data to `out`, and questions and failures to `err`. */
export function textOutput(
  { out, err }: Streams,
  rowsOf: (readings: BenchReadings) => readonly Row[],
) {
  const output: SessionDialog = {
    print: (text) => out(`${text}\n`),
    show: (readings) => out(rowsText(rowsOf(readings))),
    question: (text) => {
      if (text !== null) err(`${text}\n`);
    },
    failed: (text) => err(`roost: ${text}\n`),
  };
  return output;
}

export function rowsText(rows: readonly Row[]): string {
  const width = Math.max(...rows.map(({ label }) => label.length));
  return rows.map(({ label, text }) => `${label.padEnd(width)}  ${text}\n`).join('');
}

/** Writes one JSON document per line to `out`, and questions and failures to `err`. */
export function jsonOutput({ out, err }: Streams, id: string, wallMs: () => number): SessionDialog {
  return {
    print: (text) => out(jsonLine({ event: 'said', id, text })),
    show: (readings) => out(readingsLine(id, readings, wallMs())),
    question: (text) => {
      if (text !== null) err(`${text}\n`);
    },
    failed: (text) => err(`roost: ${text}\n`),
  };
}

export function readingsLine(id: string, readings: BenchReadings, wallMs: number): string {
  return jsonLine({ event: 'readings', id, t: wallMs, ...readings });
}

function jsonLine(fields: object): string {
  return `${JSON.stringify({ schemaVersion: 1, ...fields })}\n`;
}
