/** Formats a comparison of elections as text. */
import { columns } from '../../report/columns.ts';
import { usualOf } from '../exclusion/text.ts';
import type { Profile } from '../profiles.ts';
import { ELECTION_FAULTS, type ElectionRow } from '../rows.ts';
import { faultTable, headline, sizeTable, timeText } from '../tables.ts';

export function electionText(profile: Profile, rows: readonly ElectionRow[]): string {
  const usual = usualOf(rows);
  const { struckRobots } = usual[0]!;
  const parts = [
    `${headline(profile, usual[0]!)}\nCost of electing a new leader after the leader crashes:`,
    electionTable(usual),
    `Time until all members agree on a leader after a fault (${struckRobots} members):\n${faultTable(usual, ELECTION_FAULTS)}`,
  ];
  if (usual.length < rows.length)
    parts.push(
      sizeTable('median frames', rows, ({ framesPerElection }) => framesPerElection),
      sizeTable('max frames', rows, ({ worstFrames }) => worstFrames),
    );
  return `${parts.join('\n\n')}\n`;
}

function electionTable(rows: readonly ElectionRow[]): string {
  return columns(
    ['algorithm', 'frames', 'max frames', 'theory', 'formula', 'time', 'max time'],
    rows.map((row) => [
      ...[row.algorithm, row.framesPerElection, row.worstFrames],
      ...[row.theory.frames, row.theory.formula, timeText(row.electionMs), timeText(row.worstMs)],
    ]),
  );
}
