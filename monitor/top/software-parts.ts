/** The end of a member's line: an update that it has missed, and its program's last error. */

import { formatWholeSeconds } from '../view/format.ts';
import { outdatedMembers } from '../view/outdated.ts';
import type { MemberView } from '../view/view.ts';
import type { Part, RowFrame } from './fit.ts';

/** A narrower screen has room for only one word. */
const DETAIL_WIDTH = 100;

export function softwareParts(
  { id, fault, alarm, programError }: MemberView,
  { view, nowMs, width }: RowFrame,
): Part[] {
  const parts: Part[] = [];
  const outdated = outdatedMembers(view).get(id);
  if (outdated)
    parts.push(['waits', width < DETAIL_WIDTH ? ' Outdated' : ` Outdated: runs ${outdated.runs}.`]);
  if (programError && programError.text !== (fault ?? alarm))
    parts.push([
      'faint',
      ` Error ${formatWholeSeconds(nowMs - programError.atMs)} ago: ${programError.text}`,
    ]);
  return parts;
}
