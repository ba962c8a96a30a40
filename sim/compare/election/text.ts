/** Formats a comparison of elections as text. */
import { columns } from '../columns.ts';
import { usualOf } from '../exclusion/text.ts';
import type { Profile } from '../profiles.ts';
import { ELECTION_STRIKES, type ElectionRow } from '../rows.ts';
import { headline, sizeTable, strikeTable, timeText } from '../tables.ts';

export function electionText(profile: Profile, rows: readonly ElectionRow[]): string {
  const usual = usualOf(rows);
  const { struckRobots } = usual[0]!;
  const parts = [
    `${headline(profile, usual[0]!)}\nThe leader crashes: what it takes until all follow another one.`,
    costTable(usual),
    `When something else goes wrong, with ${struckRobots} of them: the time until all follow one leader.\n${strikeTable(usual, ELECTION_STRIKES)}`,
  ];
  if (usual.length < rows.length)
    parts.push(
      sizeTable('frames, usually', rows, ({ framesPerElection }) => framesPerElection),
      sizeTable('frames at worst', rows, ({ worstFrames }) => worstFrames),
    );
  return `${parts.join('\n\n')}\n`;
}

function costTable(rows: readonly ElectionRow[]): string {
  return columns(
    ['algorithm', 'frames', 'at worst', 'paper', 'formula', 'time', 'at worst'],
    rows.map((row) => [
      ...[row.algorithm, row.framesPerElection, row.worstFrames],
      ...[row.theory.frames, row.theory.formula, timeText(row.electionMs), timeText(row.worstMs)],
    ]),
  );
}
