/** What `roost flash` reports about the files that it leaves out, or deploys despite a risk. */

export interface Reason {
  /** Completes "it ..." and "each ...". */
  readonly why: string;
  readonly fix?: string;
  /** False for what is expected in a program's directory, such as the swarm key. */
  readonly isWarning: boolean;
  /** A board must not keep a copy of such a file. */
  readonly isSecret?: boolean;
}

export interface FileNote {
  /** Relative to the swarm file's folder. A directory reads `maps/` or `the rest of maps/`. */
  readonly path: string;
  readonly reason: Reason;
}

export interface ProgramNotes {
  readonly leftOut: readonly FileNote[];
  /** Deployed files that may be private. */
  readonly exposed: readonly FileNote[];
}

const MAX_LEFT_OUT_PATHS = 20;
/** With a umask of 077, every file is private. */
const MAX_EXPOSED_PATHS = 5;

/** Prints one line for each reason, however many members share a file. */
export function reportNotes(
  programs: readonly ProgramNotes[],
  isDryRun: boolean,
  reporter: Record<'detail' | 'warn', (line: string) => void>,
): void {
  for (const { reason, paths } of byReason(programs.flatMap(({ leftOut }) => leftOut))) {
    const isCut = !isDryRun && paths.length > MAX_LEFT_OUT_PATHS;
    const list = isCut ? `${listOf(paths, MAX_LEFT_OUT_PATHS)} (see --dry-run)` : listOf(paths);
    const line = `the program leaves out ${list}: ${explanation(reason, paths)}`;
    if (reason.isWarning) reporter.warn(line);
    else reporter.detail(line);
  }
  for (const { reason, paths } of byReason(programs.flatMap(({ exposed }) => exposed))) {
    const list = listOf(paths, reason.isSecret ? paths.length : MAX_EXPOSED_PATHS);
    reporter.warn(`every user on the board can read ${list}: ${explanation(reason, paths)}`);
  }
}

/** A warning if an earlier deployment gave the board a secret that is now left out, or null. */
export function leakWarning(
  id: string,
  { leftOut }: ProgramNotes,
  onBoard: ReadonlyMap<string, string> | null,
): string | null {
  const leaked = leftOut.filter(({ path, reason }) => reason.isSecret && onBoard?.has(path));
  if (leaked.length === 0) return null;
  return (
    `${id} received ${listOf(leaked.map(({ path }) => path))} with an earlier deployment, which ` +
    'every user on the board can read and which is kept for a rollback; replace these secrets'
  );
}

function byReason(notes: readonly FileNote[]): { reason: Reason; paths: string[] }[] {
  const groups = Map.groupBy(notes, ({ reason }) => `${reason.why}; ${reason.fix}`);
  return [...groups.values()]
    .map((group) => ({
      reason: group[0]!.reason,
      paths: [...new Set(group.map(({ path }) => path))].sort(),
    }))
    .sort((a, b) => Number(a.reason.isWarning) - Number(b.reason.isWarning));
}

function explanation({ why, fix }: Reason, paths: readonly string[]): string {
  return `${paths.length === 1 ? 'it' : 'each'} ${why}${fix === undefined ? '' : `; ${fix}`}`;
}

function listOf(paths: readonly string[], limit = paths.length): string {
  const shown = paths.slice(0, limit).map((path) => path.replace(/\p{Cc}/gu, '?'));
  return shown.join(', ') + (paths.length > limit ? ` and ${paths.length - limit} more` : '');
}
