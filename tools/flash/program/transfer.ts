/** Decides which files of a program a board needs. */

import { sha256 } from '../../../firmware/update/index.ts';
import { formatBytes, formatCount, plural } from '../../../src/common/format.ts';
import type { EtcFile } from '../../shell/tar-stream.ts';
import {
  PROGRAM_LIST,
  type Program,
  programList,
  programVersion,
  REQUIREMENTS_RECORD,
} from './program-files.ts';

interface ProgramTransfer {
  /** Null if the program has no files. */
  readonly version: string | null;
  readonly command: readonly string[];
  readonly totalFiles: number;
  readonly totalBytes: number;
  /** The paths that the board lacks, or has with other content. */
  readonly changed: readonly string[];
  /** What to send: the list and the changed files. Empty if neither side has a program. */
  readonly files: readonly EtcFile[];
  readonly bytes: number;
  readonly hasNewRequirements: boolean;
}

/** Without the contents, which may be large. */
export type ProgramSummary = Omit<ProgramTransfer, 'files'>;

const MAX_SHOWN_PATHS = 5;

/** `onBoard` has the hashes of the board's program by path, or is null if there is none. */
export function planProgram(
  { files: all, command }: Program,
  onBoard: ReadonlyMap<string, string> | null,
): ProgramTransfer {
  const changed = all.filter(({ path, content }) => onBoard?.get(path) !== sha256(content));
  const list = { path: PROGRAM_LIST, content: programList(all) };
  const files = all.length === 0 && onBoard === null ? [] : [list, ...changed];
  return {
    version: programVersion(all),
    command,
    totalFiles: all.length,
    totalBytes: sizeOf(all),
    changed: changed.map(({ path }) => path),
    files: files.map((file) => ({ ...file, isSecret: false })),
    bytes: sizeOf(files),
    hasNewRequirements: changed.some(({ path }) => path === REQUIREMENTS_RECORD),
  };
}

/** A dry run names every file, so that the user can see what would leave this machine. */
export function describeProgram(transfer: ProgramSummary, isDryRun: boolean): string {
  const { version, command, changed, totalFiles, bytes } = transfer;
  const verb = isDryRun ? 'would send' : 'sending';
  if (version === null)
    return `${isDryRun ? 'would remove' : 'removing'} the files of the previous program`;
  const name = `program ${version}${command.length > 0 ? ` (${command.join(' ')})` : ''}`;
  if (changed.length === 0) return `${name}: all files are already on the board`;
  const shown = isDryRun ? changed : changed.slice(0, MAX_SHOWN_PATHS);
  const more = changed.length > shown.length ? ` and ${changed.length - shown.length} more` : '';
  const count = `${formatCount(changed.length)} of ${plural(totalFiles, 'file')}`;
  return `${name}: ${verb} ${count} (${formatBytes(bytes)}): ${shown.join(', ')}${more}`;
}

function sizeOf(files: readonly { readonly content: Buffer }[]): number {
  return files.reduce((sum, { content }) => sum + content.length, 0);
}
