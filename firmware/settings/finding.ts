/**
 * A finding is a problem that names a setting but has no location yet. `locate` traces it to a line
 * of the file or to a --set option.
 */

import type { Issue } from '../../src/common/json.ts';
import type { Problem } from './config-error.ts';
import { type Path, pathText, startsWith } from './path.ts';
import type { Source } from './source.ts';

/** An applied `--set` option. */
export interface Setting {
  readonly path: Path;
  /** The option as typed: `--set timing.leaseMs=3000`. */
  readonly option: string;
  /** The value exactly as typed. */
  readonly typed: string;
  /** Like `Source.typedAt`, for a path inside the value. */
  readonly typedAt?: (path: Path) => string | null;
  /** A character in the value that looks like another one. */
  readonly suspect?: Problem | undefined;
  readonly misreadings?: readonly Problem[];
}

export interface Finding extends Issue {
  /** A better message from the unquoted value as typed, which YAML turns from 18.30 into 18.3. */
  readonly withTyped?: (typed: string) => Pick<Finding, 'what' | 'fix'>;
}

/**
 * Drops findings about settings that are already reported: an invalid value need not be compared.
 */
export function withoutReported(
  findings: readonly Finding[],
  reported: readonly Finding[],
): Finding[] {
  const paths = new Set(reported.map(({ path }) => pathText(path)));
  return findings.filter(
    ({ path, also = [] }) => ![path, ...also].some((touched) => paths.has(pathText(touched))),
  );
}

/** Returns the problems in file order, followed by those of options. */
export function locate(
  findings: readonly Finding[],
  source: Source,
  settings: readonly Setting[],
): Problem[] {
  const problems = findings.map((finding) => problemOf(finding, source, settings));
  const END = Number.POSITIVE_INFINITY;
  return problems.sort(
    (a, b) => (a.line ?? END) - (b.line ?? END) || (a.column ?? END) - (b.column ?? END) || 0,
  );
}

/** Lookalike characters in the file and in the options. */
export function suspectsOf(source: Source, settings: readonly Setting[]): Problem[] {
  return [...source.suspects, ...settings.flatMap(({ suspect }) => suspect ?? [])];
}

export function misreadingsOf(source: Source, settings: readonly Setting[]): Problem[] {
  return [...source.misreadings, ...settings.flatMap(({ misreadings = [] }) => misreadings)];
}

/**
 * Lists lookalike characters first. One that shares a line with a problem is reported alone, as the
 * cause. A misreading on such a line is added, because it may explain the problem.
 */
export function withCause(
  problems: readonly Problem[],
  source: Source,
  settings: readonly Setting[] = [],
): Problem[] {
  const suspects = suspectsOf(source, settings);
  const lineOf = ({ where }: Problem): string => where.replace(/:\d+$/, '');
  const lines = new Set(problems.map(lineOf));
  const sharesLine = (one: Problem): boolean => lines.has(lineOf(one));
  const cause = suspects.find(sharesLine);
  if (cause !== undefined) return [cause];
  return [...suspects, ...problems, ...misreadingsOf(source, settings).filter(sharesLine)];
}

function problemOf(finding: Finding, source: Source, settings: readonly Setting[]): Problem {
  const paths = [finding.path, ...(finding.also ?? [])];
  const typed = typedValue(finding.path, source, settings);
  const worded = (typed === null ? undefined : finding.withTyped?.(typed)) ?? finding;
  // A value that is a thousand times too small is the likely cause of any problem with it.
  const [fix = worded.fix] = (finding.atKey ? [] : paths).flatMap(
    (touched) => thousandsDotHint(touched, typedValue(touched, source, settings)) ?? [],
  );
  const problem = { path: pathText(finding.path), what: worded.what, mend: fix };
  for (const touched of paths) {
    const setting = settings.findLast((candidate) => isBehind(candidate, touched, source));
    if (setting !== undefined)
      return { where: setting.option, line: null, column: null, ...problem };
  }
  const written = paths.find((candidate) => source.has(candidate)) ?? finding.path;
  const { line, column } = source.positionOf(written, finding.atKey ?? false);
  return { where: `${source.shown}:${line}:${column}`, line, column, ...problem };
}

/** The value at `path` as it was typed in an option or in the file; null if that is unknown. */
export function typedValue(
  path: Path,
  source: Source,
  settings: readonly Setting[],
): string | null {
  const setting = settings.findLast((candidate) => startsWith(path, candidate.path));
  if (setting === undefined) return source.typedAt(path);
  const inside = path.slice(setting.path.length);
  return inside.length === 0 ? setting.typed : (setting.typedAt?.(inside) ?? null);
}

/** Whether the option set the path `touched` or one of its parents, or implicitly created it. */
function isBehind({ path }: Setting, touched: Path, source: Source): boolean {
  return startsWith(touched, path) || (startsWith(path, touched) && !source.has(touched));
}

/** The groups may have two digits, as in India, except for the last one. */
const GROUPED = /^(-?[1-9]\d{0,2}([,.\s_'’])(?:\d{2,3}\2)*\d{3})(?:(?!\2)[.,](\d+))?$/;
const DECIMAL = /^-?\d+(?:[.,]\d+)?$/;

/** In YAML's notation. `1,500` has two readings, of which the larger one comes first. */
export function readingsOf(text: string): string[] {
  const [, whole, , fraction] = GROUPED.exec(text) ?? [];
  const digits = whole?.replace(/[^\d-]/g, '');
  return [
    ...(digits === undefined ? [] : [fraction === undefined ? digits : `${digits}.${fraction}`]),
    ...(DECIMAL.test(text) ? [text.replace(',', '.')] : []),
  ];
}

/** Whether the setting's unit is so small that a fraction of it is never meant. */
export function hasSmallUnit(path: Path): boolean {
  return /(?:Ms|[bB]aud)$/.test(String(path.at(-1)));
}

/** The fix for `120.000`, which YAML reads as 120. Null for any other value. */
export function thousandsDotHint(path: Path, typed: string | null): string | null {
  if (typed === null || !hasSmallUnit(path) || !/^[1-9]\d{0,2}\.\d{3}$/.test(typed)) return null;
  return `if the dot separates thousands, use ${path.at(-1)}: ${typed.replace('.', '')}`;
}
