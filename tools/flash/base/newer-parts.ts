/** Decides which parts of a board's deployment have changes that the folder lacks. */

import type { DeploymentRecord, RecordedMember, Versions } from '../../swarm-file/record.ts';
import type { InstalledVersions } from './versions.ts';

export interface ComparedBoard {
  readonly member: RecordedMember;
  readonly local: Versions;
  readonly installed: Omit<InstalledVersions, 'settings'>;
}

/** `all` are the boards that are being flashed, including this one. */
export function newerParts(
  record: DeploymentRecord,
  { member, local, installed }: ComparedBoard,
  all: readonly ComparedBoard[],
): string[] {
  const { current, previous, isRolledBack, isTracked } = installed;
  const isNewer = (part: string, version: string): boolean => {
    if (version === local.get(part)) return false;
    // A replaced version returns with a rollback, a new card, or a revert in another folder.
    if (record.knows(version))
      return record.hasReplaced(member, part, version) && !isRolledBack && previous.size > 0;
    if (record.has(member, part)) return true;
    if (all.some((board) => showsOlder(board, part, version))) return false;
    // Without a record on either side, the difference is most likely the owner's own edit.
    return isTracked;
  };
  return [...current].flatMap(([part, version]) => (isNewer(part, version) ? part : []));
}

/** Over MQTT, a board reports neither rollbacks nor who flashed it, so only the record counts. */
export function unknownParts(
  record: DeploymentRecord,
  member: RecordedMember,
  local: Versions,
  installed: Versions,
): string[] {
  return [...installed].flatMap(([part, version]) =>
    version !== local.get(part) && record.has(member, part) && !record.knows(version) ? part : [],
  );
}

/** Whether this board had `version` directly before the folder's version. */
function showsOlder({ local, installed }: ComparedBoard, part: string, version: string): boolean {
  const { current, previous, isRolledBack, isPreviousLater } = installed;
  const [older, newer] =
    isRolledBack && isPreviousLater ? [current, previous] : [previous, current];
  return older.get(part) === version && newer.has(part) && newer.get(part) === local.get(part);
}
