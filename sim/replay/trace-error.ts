/** An error in a trace that prevents its replay: the location, the problem and a fix. */
export class TraceError extends Error {
  override readonly name = 'TraceError';
  /** Counted from 1; null where the trace as a whole is meant. */
  readonly line: number | null;

  constructor(line: number | null, what: string, fix: string) {
    super(`${what}; ${fix}`);
    this.line = line;
  }
}
