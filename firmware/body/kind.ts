/**
 * The record of a kind of body, which drives a robot or switches a pad: its settings below `board:`
 * in swarm.yaml, what commands need to know about it, and how a member opens it. The table of all
 * records is in bodies.ts.
 *
 * Every member loads every record, so a record imports its driver only in `openRobot` and `openPad`.
 */

import type * as z from 'zod';
import type { PadBoard, RobotBoard } from '../../hardware/board/board.ts';
import type { BodyReport, PadReport } from '../../src/roles/index.ts';
import type { Body, PadBody } from '../../src/runtime/ports.ts';
import type { BoardLink, BoardRole } from '../settings/default-boards.ts';
import type { Finding } from '../settings/finding.ts';
import type { SchemaKit } from '../settings/schema-kit.ts';
import type { BoardConfig, SwarmConfig } from '../settings/swarm-config.ts';
import type { BodyContext } from './context.ts';

/** A `board:` mapping that may be invalid. */
export type BoardEntry = Readonly<Record<string, unknown>>;

/** A valid `board:` mapping, by the function that builds its schema. */
export type EntryOf<Schema extends (...args: never[]) => z.ZodRawShape> = z.output<
  z.ZodObject<ReturnType<Schema>>
>;

/** `Config` is the resolved board, as declared in `BoardConfigs`. */
export interface BodyKind<Config extends BoardConfig = BoardConfig, Written = unknown> {
  /** The key below `board:` that selects this body. */
  readonly name: string;
  /** The values of `board.kind` that `resolve` returns. */
  readonly kinds: readonly Config['kind'][];
  /** The other keys below `board:` that this body accepts. */
  readonly options: readonly string[];
  /** The options that are file paths. */
  readonly pathOptions?: readonly string[];
  /** Allows `board: NAME`, which stands for `board: { NAME: shorthand }`. */
  readonly shorthand?: unknown;
  /** Roost itself computes the motion or drives the pins, so `leaveMs` is not a setting. */
  readonly isBuiltIn?: true;
  /** The schemas of `name` and `options`, all optional: every body shares one mapping. */
  schema(kit: SchemaKit, role: BoardRole): z.ZodRawShape;
  /** The rules of `validateEntry` for editors, as JSON Schema `dependencies` by key. */
  readonly editorRules?: Readonly<Record<string, object>>;
  /** Conflicts within one mapping. `selected` is the name of the body that the mapping selects. */
  validateEntry?(entry: BoardEntry, selected: string): EntryIssue[];
  /** Conflicts with the rest of the swarm file, which may be invalid. */
  validate?(swarm: unknown): Finding[];
  /** How long a robot takes to leave a pad if `leaveMs` is not set. */
  defaultLeaveMs?(entry: BoardEntry): number;
  resolve(entry: Written, context: ResolveContext): Config;
  /** Valid settings that are probably mistakes. */
  warnings?(config: SwarmConfig): Finding[];
  /** Why this robot must neither start nor be flashed, or null. */
  hazard?(config: SwarmConfig, id: string): Pick<Finding, 'what' | 'fix'> | null;

  /** One line for `roost check`. */
  describe(board: Config): string;
  /** The hardware in general terms, as in "a smart plug". */
  label(board: Config): string;
  /** The devices that the member needs. `up` and `flash` check that they exist. */
  devices?(board: Config): BodyDevice[];
  /** What this machine lacks. Only warnings, because the member may run on another machine. */
  localWarnings?(board: Config): string[];
  /** Which setting keeps `roost up` from starting the member, or null. */
  startProblem?(board: Config): string | null;

  /** Absent if the body cannot drive a robot. `onReport` receives each change. */
  openRobot?(
    board: Config,
    context: BodyContext,
    onReport: (report: BodyReport) => void,
  ): Promise<Body>;
  /** Absent if the body cannot switch a pad. */
  openPad?(
    board: Config,
    context: BodyContext,
    onReport: (report: PadReport) => void,
  ): Promise<PadBody>;
}

export interface EntryIssue {
  /** Null for the whole mapping. */
  readonly key: string | null;
  readonly message: string;
}

export interface ResolveContext {
  /** The absolute path of the folder that holds the swarm file when it is used. */
  readonly folder: string;
  /** Replaces `%id` with the member's id. */
  withId(text: string): string;
  /** The member's port and board file, if Roost drives its pins. */
  readonly wired: Wiring | undefined;
}

export interface Wiring {
  readonly link: BoardLink;
  /** With `%id` replaced. Null if the swarm file names no port. */
  readonly port: string | null;
  /** The absolute path of the board file. */
  readonly file: string;
  /** Null if the board file is invalid. */
  readonly board: RobotBoard | PadBoard | null;
}

interface BodyDevice {
  readonly path: string;
  /** The roost command that simulates the device. */
  readonly standIn?: string;
}
