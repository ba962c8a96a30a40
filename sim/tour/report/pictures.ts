/** Generates the space-time diagrams in docs/pictures/algorithms. */
import type { Crypto } from '../../../src/wire/crypto.ts';
import { candidates } from '../baselines/election/candidates.ts';
import { contenders } from '../baselines/exclusion/contenders.ts';
import { recordHandOver } from './hand-over.ts';
import { drawSpaceTime } from './space-time.ts';
import { recordElection } from './succession.ts';

const ROBOTS = 3;
/** The tree structure shows only if some robot is two edges from the root. */
const ROBOTS_IN_TREE = 4;
const VOTERS = 4;

/** @returns SVG files by name. The output is deterministic. */
export function algorithmPictures(crypto: Crypto): ReadonlyMap<string, string> {
  const handOvers = contenders(crypto).map((contender) => {
    const robots = contender.name === 'Raymond' ? ROBOTS_IN_TREE : ROBOTS;
    return [fileOf(contender.name), recordHandOver(contender, robots)] as const;
  });
  const elections = candidates(crypto).map(
    (candidate) =>
      [fileOf(`election ${candidate.name}`), recordElection(candidate, VOTERS)] as const,
  );
  return new Map([...handOvers, ...elections].map(([file, story]) => [file, drawSpaceTime(story)]));
}

function fileOf(name: string): string {
  return `${name.toLowerCase().replaceAll(' ', '-')}.svg`;
}
