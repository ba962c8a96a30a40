/** What a demo is asked for, and what differs between its two kinds of robots. */

import type { SwarmView } from '../../monitor/view/view.ts';
import type { GuardName } from '../../src/protocol/index.ts';
import type { Epilogue } from '../up/run-swarm.ts';

export interface DemoCommand {
  readonly robots: number;
  readonly floor?: boolean | undefined;
  /** Only on the floor. */
  readonly pads?: number | undefined;
  /** Exit after this time. By default the demo runs until Ctrl-C. */
  readonly forMs?: number | undefined;
  readonly guard: GuardName;
  readonly speed: number;
  /** A shell command that drives one extra robot, or every robot on the floor. */
  readonly program?: string | undefined;
  /** Port of the monitor page. No page is served by default. */
  readonly http?: number | undefined;
  readonly trace?: string | undefined;
  readonly traceFrames?: boolean | undefined;
  readonly json?: boolean | undefined;
}

export interface Stage {
  readonly robots: readonly string[];
  readonly pads: readonly string[];
  readonly title: string;
  readonly note?: string;
  swarmFile(brokerUrl: string): string;
  /** Called several times a second, until the members are told to stop. */
  readonly onView?: (view: SwarmView) => void;
  finish?(): Epilogue;
}
