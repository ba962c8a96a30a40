/** The options of a run that are not part of its scenario. */
import type { Crypto } from '../../src/wire/crypto.ts';
import type { ScenarioEvent } from '../faults/faults.ts';
import type { Observer } from '../world/observer.ts';
import type { Swarm } from '../world/swarm.ts';

export interface RunOptions {
  readonly crypto: Crypto;
  /**
   * Members trace every frame that they send, receive or drop, and all else that a replay needs.
   */
  readonly traceFrames?: boolean;
  /** The Roost version, for traces. */
  readonly version?: string;
  /** Receives each random decision, in order. Together they are a script of the run. */
  readonly onDecision?: (event: ScenarioEvent) => void;
  /** Creates additional observers for each zone's swarm. */
  readonly observe?: (swarm: Swarm) => readonly Observer[];
}
