/** Number, size, time and error formats shared by messages, logs and reports. */

/** `1 robot`, `3 robots`. Pass `many` for an irregular plural. */
export function plural(count: number, one: string, many: string = `${one}s`): string {
  return `${count} ${count === 1 ? one : many}`;
}

/** `1,250`: an integer with thousands separators. */
export function formatCount(count: number): string {
  return count.toLocaleString('en');
}

/** `1.50 s`, with a fixed number of decimals. */
export function formatSeconds(ms: number, decimals: number): string {
  return `${(ms / 1000).toFixed(decimals)} s`;
}

/** `45 s`, `3 min 20 s`, `12 min`, `2 h 05 min`, `3 d 4 h`. */
export function formatDuration(ms: number): string {
  const seconds = Math.max(0, Math.round(ms / 1000));
  if (seconds < 60) return `${seconds} s`;
  const minutes = Math.floor(seconds / 60);
  if (minutes < 10 && seconds % 60 > 0) return `${minutes} min ${two(seconds % 60)} s`;
  if (minutes < 60) return `${minutes} min`;
  const hours = Math.floor(minutes / 60);
  if (hours < 48) return `${hours} h ${two(minutes % 60)} min`;
  return `${Math.floor(hours / 24)} d ${hours % 24} h`;
}

function two(value: number): string {
  return String(value).padStart(2, '0');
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
