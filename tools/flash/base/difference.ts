/** Describes how a board's files differ from the folder's, in a few plain lines without secrets. */

import { dirname, join } from 'node:path';
import type { LiveSettings } from '../../../firmware/update/index.ts';
import { plural } from '../../../src/common/format.ts';
import { REDACTED, Redactor } from '../../cli/redactor.ts';
import { type Etc, SWARM_FILE } from '../etc/etc-files.ts';
import { PrivateFiles } from '../program/private-files.ts';
import { PROGRAM_LIST, programList, REQUIREMENTS_RECORD } from '../program/program-files.ts';
import { editedFiles, localSettings, SETTINGS } from './versions.ts';

interface ChangedLine {
  /** `-` is only in the first text, and `+` only in the second. */
  readonly sign: '-' | '+';
  /** The position in its own text, from 0. */
  readonly index: number;
}

/** Beyond this table size, everything between the first and the last change counts as changed. */
const MAX_CELLS = 4_000_000;

interface BoardContent {
  /** The start of an installed file, or null if it is missing. */
  read(path: string, maxBytes: number): Promise<string | null>;
  readonly settings: LiveSettings | null;
}

const MAX_FILES = 10;
const MAX_LINES = 12;
const MAX_COLUMNS = 200;
const MAX_FILE_BYTES = 256 * 1024;
const MAX_LIST_BYTES = 16 * 1024 * 1024;
const BINARY = /[\0\uFFFD]/;
/** Source code has too many ways to assign a value, so everything after such a word is hidden. */
const SECRET_WORD =
  /(?<!com|by)pass(?:word|wd|phrase|code|(?![a-z]))|secret|token|credential|auth(?!or\b)|login|cookie|psk|pwd|(?<![a-z])pw(?![a-z])|keys?(?![a-z])/i;
/** An option or an assignment whose value follows on the next line. */
const NAME_WITHOUT_VALUE = /(?:--[\w-]+["',\s\\]*|[\w-]+["']?\s*[:=(][\s>|+([\\-]*)$/;
const SECRET_FILE = new RegExp(`${SECRET_WORD.source}|wi-?fi|wlan|\\.url`, 'i');

/** `parts` are those of `Versions`. Rejects if the board cannot be read. */
export async function describeDifference(
  etc: Etc,
  parts: readonly string[],
  board: BoardContent,
): Promise<string[]> {
  const paths = parts.filter((part) => part !== PROGRAM_LIST && part !== SETTINGS);
  if (parts.includes(PROGRAM_LIST))
    paths.push(...changedPaths(etc, (await board.read(PROGRAM_LIST, MAX_LIST_BYTES)) ?? ''));
  const lines: string[] = [];
  if (parts.includes(SETTINGS)) {
    const [there, here] = [board.settings, localSettings(etc)].map((settings) =>
      JSON.stringify(settings, null, 1),
    );
    lines.push('levels, schedule and names from an update over MQTT:', ...diff(there!, here!));
  }
  const privateFiles = new PrivateFiles(etc.zones, {});
  for (const path of paths.slice(0, MAX_FILES))
    lines.push(...describeFile(etc, path, await board.read(path, MAX_FILE_BYTES), privateFiles));
  if (paths.length > MAX_FILES) lines.push(`and ${plural(paths.length - MAX_FILES, 'more file')}`);
  return lines.map(plain);
}

/** The program files whose content or executable bit differs, or that only one side has. */
function changedPaths({ program }: Etc, installedList: string): string[] {
  const there = new Set(installedList.split('\n'));
  const here = new Set(programList(program.files).toString().split('\n'));
  const paths = [...there, ...here]
    .filter((line) => there.has(line) !== here.has(line))
    .map((line) => line.slice(66));
  return [...new Set(paths)].filter((path) => path !== '' && path !== REQUIREMENTS_RECORD).sort();
}

function describeFile(
  etc: Etc,
  path: string,
  there: string | null,
  privateFiles: PrivateFiles,
): string[] {
  const local = [...editedFiles(etc), ...etc.program.files].find((file) => file.path === path);
  if (local === undefined) return [`${path}: only on the board`];
  if (there === null) return [`${path}: only in this folder`];
  const here = local.content.toString('utf8', 0, MAX_FILE_BYTES);
  const isComparable = (text: string): boolean =>
    Buffer.byteLength(text) < MAX_FILE_BYTES && !BINARY.test(text);
  if (![there, here].every(isComparable)) return [`${path}: differs (binary or large)`];
  const absolute = join(dirname(etc.zones[0]!.file), path);
  const isSecret =
    SECRET_FILE.test(path) ||
    etc.program.exposed.some((note) => note.path === path && note.reason.isSecret) ||
    [there, here].some((text) => privateFiles.byContent(absolute, Buffer.from(text), 0o644));
  // A swarm file's secrets have known forms, so its other lines can be shown.
  if (isSecret && path !== SWARM_FILE) return [`${path}: differs (it may contain a secret)`];
  const lines = diff(there, here);
  return lines.length > 0 ? [`${path}:`, ...lines] : [`${path}: other line endings or permissions`];
}

function diff(there: string, here: string): string[] {
  const redactor = new Redactor();
  for (const text of [there, here]) redactor.learn(text);
  const texts = { '-': there.split(/\r?\n/), '+': here.split(/\r?\n/) };
  const changed = changedLines(texts['-'], texts['+']);
  const lines = changed.slice(0, MAX_LINES).map(({ sign, index }) => {
    const text = withoutSecrets(texts[sign][index]!, texts[sign][index - 1] ?? '', redactor);
    return `  ${sign} ${index + 1}: ${text}`;
  });
  const more = changed.length - lines.length;
  return more > 0 ? [...lines, `  and ${plural(more, 'more line')}`] : lines;
}

function withoutSecrets(line: string, lineAbove: string, redactor: Redactor): string {
  const nameAbove = NAME_WITHOUT_VALUE.exec(lineAbove.slice(-MAX_COLUMNS))?.[0] ?? '';
  if (SECRET_WORD.test(nameAbove)) return REDACTED;
  const text = redactor.redact(line);
  const word = SECRET_WORD.exec(text);
  if (word === null) return text;
  const end = word.index + word[0].length;
  return /\w/.test(text.slice(end)) ? `${text.slice(0, end)} ${REDACTED}` : text;
}

/** A board's files must not control the terminal. */
function plain(line: string): string {
  const text = line.replaceAll('\t', '  ').replace(/[\p{C}\p{Zl}\p{Zp}]/gu, '?');
  return text.length > MAX_COLUMNS ? `${text.slice(0, MAX_COLUMNS).toWellFormed()}...` : text;
}

/** The lines outside a longest common subsequence, in reading order. */
export function changedLines(from: readonly string[], to: readonly string[]): ChangedLine[] {
  let [start, rows, columns] = [0, from.length, to.length];
  while (rows > 0 && columns > 0 && from[start] === to[start])
    [start, rows, columns] = [start + 1, rows - 1, columns - 1];
  while (rows > 0 && columns > 0 && from[start + rows - 1] === to[start + columns - 1])
    [rows, columns] = [rows - 1, columns - 1];
  const isAffordable = rows * columns <= MAX_CELLS;
  const isEqual = (row: number, column: number): boolean =>
    isAffordable && row < rows && column < columns && from[start + row] === to[start + column];
  const table = new Uint16Array(isAffordable ? (rows + 1) * (columns + 1) : 0);
  const common = (row: number, column: number): number => table[row * (columns + 1) + column] ?? 0;
  for (let row = rows - 1; isAffordable && row >= 0; row--)
    for (let column = columns - 1; column >= 0; column--)
      table[row * (columns + 1) + column] = isEqual(row, column)
        ? common(row + 1, column + 1) + 1
        : Math.max(common(row + 1, column), common(row, column + 1));
  const changed: ChangedLine[] = [];
  for (let row = 0, column = 0; row < rows || column < columns;) {
    if (isEqual(row, column)) [row, column] = [row + 1, column + 1];
    else if (
      column === columns ||
      (row < rows && common(row + 1, column) >= common(row, column + 1))
    )
      changed.push({ sign: '-', index: start + row++ });
    else changed.push({ sign: '+', index: start + column++ });
  }
  return changed;
}
