/** A released name may go only if the changelog's next section has it in backticks (docs/inside/code.md). */

/** Describes each line of a release's list that has gone without such a mention. */
export function unannounced(
  released: readonly string[],
  current: readonly string[],
  announced: ReadonlySet<string>,
): string[] {
  const kept = new Set(current);
  const paths = new Set(current.flatMap((line) => pathsOf(namesOf(line))));
  return released.flatMap((line) => {
    if (kept.has(line)) return [];
    const names = namesOf(line);
    // The outermost name that has gone covers what belonged to it.
    const name = names.at(pathsOf(names).findIndex((path) => !paths.has(path)))!;
    return announced.has(name) ? [] : [`${line} (restore it, or name \`${name}\`)`];
  });
}

/** The words in backticks in the sections above that of `release`. */
export function namesSince(changelog: string, release: string): Set<string> {
  const end = changelog.indexOf(`\n## ${release} (`);
  if (end < 0) throw new Error(`CHANGELOG.md has no section for ${release}`);
  const sections = changelog.slice(changelog.indexOf('\n## '), end);
  const spans = [...sections.matchAll(/`([^`\n]+)`/g)].map(([, span]) => span!);
  return new Set(spans.flatMap((span) => [span, ...span.split(/[\s:,.*=()[\]{}"']+/)]));
}

const TYPES = /^(string|number|integer|boolean|object|array|null|true)$/;

/** From the outermost: `roost init --board may be pi` has `roost`, `init`, `--board` and `pi`. */
function namesOf(line: string): string[] {
  const [path, value] = line
    .replace(/: word \d(?= may be (?!left out))/, '')
    .replace(/( without it:| is |, and more|, retained|: word \d| \[?VALUE).*/, '')
    .split(' may be ');
  const names = path!.split(/\(\d\)|\[\]|, in short| by |[\s:,.*]/).filter(Boolean);
  return value === undefined || TYPES.test(value) ? names : [...names, value.replaceAll('"', '')];
}

function pathsOf(names: readonly string[]): string[] {
  return names.map((_, index) => names.slice(0, index + 1).join(' '));
}
