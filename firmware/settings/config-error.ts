/**
 * Configuration errors. Each problem has a location, a description and a fix.
 *
 * An error carries several problems, not only the first, so that the user can fix them in one pass.
 */

export interface Problem {
  /** `swarm.yaml:7:5`, `--set timing.leaseMs=3`, or a path. */
  readonly where: string;
  /** Both are 1-based. Null if the problem has no position in a file. */
  readonly line: number | null;
  readonly column: number | null;
  /** The setting in --set notation. Empty if the problem concerns the whole file. */
  readonly path: string;
  readonly what: string;
  readonly mend: string;
}

/** A file with more problems is probably the wrong file. */
export const MAX_PROBLEMS = 50;

export function problemText({ where, what, mend: hint }: Problem): string {
  return `${where}: ${what}; ${hint}`;
}

/** The configuration cannot be used. The message lists the problems and is ready to print. */
export class ConfigError extends Error {
  override readonly name = 'ConfigError';
  readonly problems: readonly Problem[];

  /** `subject` names the file in the headline above several problems. */
  constructor(subject: string, problems: readonly Problem[]) {
    const lines = problems.slice(0, MAX_PROBLEMS).map(problemText);
    const count = problems.length > MAX_PROBLEMS ? `more than ${MAX_PROBLEMS}` : problems.length;
    const several = [`${subject} has ${count} problems`, ...lines].join('\n  ');
    super(lines.length === 1 ? lines[0] : several);
    this.problems = problems;
  }
}

/** An error with a single problem that has no line and column. */
export function configError(where: string, what: string, hint: string): ConfigError {
  return new ConfigError(where, [unlocated(where, what, hint)]);
}

export function unlocated(where: string, what: string, hint: string): Problem {
  return { where, line: null, column: null, path: '', what, mend: hint };
}

/** The result of `read`, or the ConfigError that it throws. */
export function orConfigError<T>(read: () => T): T | ConfigError {
  try {
    return read();
  } catch (error) {
    if (error instanceof ConfigError) return error;
    throw error;
  }
}

/** Null if `read` throws a ConfigError. */
export function unlessInvalid<T>(read: () => T): T | null {
  const result = orConfigError(read);
  return result instanceof ConfigError ? null : result;
}
