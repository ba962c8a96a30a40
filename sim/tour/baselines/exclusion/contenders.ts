/** The table of compared mutual exclusion algorithms: the textbook ones and Roost. */
import { MAX_ROBOTS } from '../../../../src/protocol/index.ts';
import type { Crypto } from '../../../../src/wire/crypto.ts';
import { MAX_BASELINE_ROBOTS } from '../frame.ts';
import type { AnyMessage } from '../network.ts';
import type { World } from '../processes.ts';
import { centralised } from './centralised.ts';
import type { ExclusionAlgorithm, ExclusionGroup, PadListener } from './exclusion.ts';
import { lamport } from './lamport.ts';
import { maekawa } from './maekawa.ts';
import { raymond } from './raymond.ts';
import { ricartAgrawala } from './ricart-agrawala.ts';
import { type RoostOptions, roostGroup } from './roost-group.ts';
import { suzukiKasami } from './suzuki-kasami.ts';
import { textbookGroup } from './textbook-group.ts';
import { tokenRing } from './token-ring.ts';

export interface Contender {
  readonly name: string;
  /** The largest supported group. */
  readonly maxRobots: number;
  readonly make: (world: World, listener: PadListener) => ExclusionGroup;
}

function textbook<Message extends AnyMessage>(algorithm: ExclusionAlgorithm<Message>): Contender {
  return {
    name: algorithm.name,
    maxRobots: MAX_BASELINE_ROBOTS,
    make: (world, listener) => textbookGroup(algorithm, world, listener),
  };
}

export const TEXTBOOKS: readonly Contender[] = [
  textbook(centralised),
  textbook(tokenRing),
  textbook(lamport),
  textbook(ricartAgrawala),
  textbook(maekawa),
  textbook(raymond),
  textbook(suzukiKasami),
];

export function roost(crypto: Crypto, options?: RoostOptions): Contender {
  return {
    name: 'Roost',
    maxRobots: MAX_ROBOTS,
    make: (world, listener) => roostGroup(crypto, world, listener, options),
  };
}

export function contenders(crypto: Crypto): readonly Contender[] {
  return [...TEXTBOOKS, roost(crypto)];
}
