/** The table of compared election algorithms: the textbook ones and Roost's. */
import { MAX_ROBOTS } from '../../../../src/protocol/index.ts';
import type { Crypto } from '../../../../src/wire/crypto.ts';
import { MAX_BASELINE_ROBOTS } from '../frame.ts';
import type { AnyMessage } from '../network.ts';
import { bully } from './bully.ts';
import { changRoberts } from './chang-roberts.ts';
import type { ElectionAlgorithm } from './election.ts';
import type { ElectionGroup, ElectionWorld, LeaderListener } from './group.ts';
import { itaiRodeh } from './itai-rodeh.ts';
import { raft } from './raft.ts';
import { roostElection } from './roost-group.ts';
import { textbookElection } from './textbook-group.ts';

export interface Candidate {
  readonly name: string;
  /** The largest supported group. */
  readonly maxRobots: number;
  readonly make: (world: ElectionWorld, listener: LeaderListener) => ElectionGroup;
}

export function textbook<Message extends AnyMessage>(
  algorithm: ElectionAlgorithm<Message>,
): Candidate {
  return {
    name: algorithm.name,
    maxRobots: MAX_BASELINE_ROBOTS,
    make: (world, listener) => textbookElection(algorithm, world, listener),
  };
}

const TEXTBOOKS: readonly Candidate[] = [
  textbook(bully),
  textbook(changRoberts),
  textbook(itaiRodeh),
  textbook(raft),
];

export function candidates(crypto: Crypto): readonly Candidate[] {
  const make: Candidate['make'] = (world, listener) => roostElection(crypto, world, listener);
  return [...TEXTBOOKS, { name: 'Roost', maxRobots: MAX_ROBOTS, make }];
}
