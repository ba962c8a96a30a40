/** What the bench was asked to do, by whom, and what each kind of test gets for it. */

import type { Readable } from 'node:stream';
import type { SwarmConfig } from '../../firmware/config/index.ts';
import type { Pose } from '../../hardware/ros2/board.ts';
import type { Answers } from '../cli/questions.ts';
import type { SwarmOptions } from '../cli/shared-options.ts';
import type { SavedPose } from './record/save-pose.ts';
import type { Turns } from './turn/turns.ts';

export const BENCH_FACTS = ['withoutTurn', 'wheelsRaised', 'docked'] as const;

export interface BenchOptions extends Answers, SwarmOptions {
  readonly id: string;
  /** A single command. Empty for the panel. */
  readonly args: readonly string[];
  /** Tests a robot's own program with every case that a swarm can produce. */
  readonly check?: boolean | undefined;
  readonly save?: boolean | undefined;
  /** The pad or setting whose pose to record; true for the only pad. */
  readonly record?: string | true | undefined;
  /** The board's address; true for the one in the swarm file. */
  readonly ssh?: string | true | undefined;
  /** Set on the board by --ssh, with what is at the other end. */
  readonly relay?: 'terminal' | 'script' | undefined;
}

/** The person or script that runs the bench, who also has the original swarm file. */
export interface Operator {
  /** A person is at a terminal. */
  readonly isPresent: boolean;
  /** The typed commands, without the answers to `confirm`. */
  input(): Readable;
  /** Writes to the operator's stdout. */
  write(text: string): void;
  confirm(statement: string): Promise<boolean>;
  savePose(pad: string | null, pose: Pose): Promise<SavedPose>;
  /** Called last, so that no robot waits for the answer. */
  offerLeaveMs(measuredMs: number): Promise<void>;
}

export interface TestContext extends Omit<BenchOptions, 'config'> {
  readonly config: SwarmConfig;
  readonly operator: Operator;
  readonly turns: Turns;
  /** Registers a cleanup step that runs on every exit. */
  onEnd(close: () => unknown): void;
}
