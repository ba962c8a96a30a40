/** Formats a comparison of mutual exclusion algorithms as text. */

import type { Profile } from '../profiles.ts';
import { type ExclusionRow, INJECTED_FAULTS } from '../rows.ts';
import { churnTable, costTable, faultTable, headline, paceTable, sizeTable } from '../tables.ts';
import { adviceFor } from './advice.ts';

/** The rows of the first size. */
export function usualOf<Row extends Pick<ExclusionRow, 'robots'>>(rows: readonly Row[]): Row[] {
  return rows.filter(({ robots }) => robots === rows[0]!.robots);
}

export function exclusionText(profile: Profile, rows: readonly ExclusionRow[]): string {
  const usual = usualOf(rows);
  const { struckRobots } = usual[0]!;
  const parts = [
    headline(profile, usual[0]!),
    costTable(usual),
    paceTable(usual),
    `Time from a fault until the next robot enters the pad (${struckRobots} members):\n${faultTable(usual, INJECTED_FAULTS)}`,
  ];
  if (profile.matters === 'churn')
    parts.push(
      `Under churn (${struckRobots} members that keep crashing and restarting):\n${churnTable(usual)}`,
    );
  if (usual.length < rows.length)
    parts.push(sizeTable('frames per entry', rows, ({ framesPerEntry }) => framesPerEntry));
  const advice = adviceFor(profile, usual);
  if (advice !== null) parts.push(advice);
  return `${parts.join('\n\n')}\n`;
}
