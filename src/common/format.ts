/** Number, size, time and error formats shared by messages, logs and reports. */

/** `1 robot`, `3 robots`. Pass `many` for an irregular plural. */
export function plural(count: number, one: string, many: string = `${one}s`): string {
  return `${formatCount(count)} ${count === 1 ? one : many}`;
}

/** `1,250`: an integer with thousands separators. */
export function formatCount(count: number): string {
  // `toLocaleString` would load the locale data into a member's memory.
  return String(count).replace(/\d+/, (whole) => whole.replace(/\B(?=(\d{3})+$)/g, ','));
}

/** A table cell, which holds either a count or finished text. */
export function formatValue(value: number | string): string {
  return typeof value === 'number' ? formatCount(value) : value;
}

/** `1.50 s`: an instant in a trace, or a measurement whose decimals matter. */
export function formatSeconds(ms: number, decimals: number): string {
  return `${(ms / 1000).toFixed(decimals)} s`;
}

/**
 * A duration for people: `250 ms`, `2.5 s`, `45 s`, `3 min 20 s`, `90 min`, `2 h 5 min`, `3 d 4 h`.
 * Pass `Math.ceil` for an upper bound. Values that are parsed again use `formatExactDuration`.
 */
export function formatDuration(ms: number, round: (value: number) => number = Math.round): string {
  if (round(ms) === 0) return '0 s';
  if (ms < 0) return `-${formatDuration(-ms, round)}`;
  if (round(ms) < 1000) return `${round(ms)} ms`;
  if (ms < 10_000) return `${round(ms / 100) / 10} s`;
  const seconds = round(ms / 1000);
  if (seconds < 60) return `${seconds} s`;
  if (seconds < 600) return twoUnits(seconds, 60, 'min', 's');
  const minutes = round(ms / 60_000);
  if (minutes <= 90) return `${minutes} min`;
  if (minutes <= 48 * 60) return twoUnits(minutes, 60, 'h', 'min');
  return twoUnits(round(ms / 3_600_000), 24, 'd', 'h');
}

function twoUnits(amount: number, perLarge: number, large: string, small: string): string {
  const whole = `${formatCount(Math.floor(amount / perLarge))} ${large}`;
  return amount % perLarge === 0 ? whole : `${whole} ${amount % perLarge} ${small}`;
}

/** `formatDuration` for a running time, which must not flicker, run ahead or be negative. */
export function formatWholeSeconds(ms: number): string {
  return formatDuration(1000 * Math.max(0, Math.round(ms / 1000)), Math.floor);
}

/** `42 %` for a share of 0.42, with at most `decimals` decimals. */
export function formatPercent(share: number, decimals: number = 0): string {
  return `${Number((share * 100).toFixed(decimals))} %`;
}

/** `512 B`, `1.5 kB`, `20.0 MB`: decimal units. */
export function formatBytes(bytes: number): string {
  if (bytes < 1e3) return `${bytes} B`;
  if (bytes < 1e6) return `${(bytes / 1e3).toFixed(1)} kB`;
  return bytes < 1e9 ? `${(bytes / 1e6).toFixed(1)} MB` : `${(bytes / 1e9).toFixed(1)} GB`;
}

/** The message of a thrown value, which need not be an Error. */
export function errorMessage(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/** Pads every cell to the width of its column. Columns are two spaces apart. */
export function alignColumns(
  rows: readonly (readonly string[])[],
  isRightAligned: (column: number) => boolean = () => false,
): string[] {
  const widths: number[] = [];
  for (const row of rows) {
    for (const [column, cell] of row.entries()) {
      widths[column] = Math.max(widths[column] ?? 0, cell.length);
    }
  }
  const pad = (cell: string, column: number): string =>
    isRightAligned(column) ? cell.padStart(widths[column]!) : cell.padEnd(widths[column]!);
  return rows.map((row) => row.map(pad).join('  ').trimEnd());
}

/** A host as written before a port, where an IPv6 address needs brackets. */
export function bracketed(host: string): string {
  return host.includes(':') ? `[${host}]` : host;
}
