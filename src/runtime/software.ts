/** What a member publishes about its software and its program (docs/reference/mqtt.md). */
import { codesWith } from '../protocol/index.ts';

/** Only a flashed board has more than `version`. */
export interface Software {
  readonly version: string;
  /** Each board counts its own deployments, so their numbers are not comparable. */
  readonly deployment?: number;
  /** On the board's clock. A rollback restores the earlier time. */
  readonly installedAtMs?: number;
  /** When the board was last sent each part; 0 if the deployment has no record of that. */
  readonly programAtMs?: number;
  readonly settingsAtMs?: number;
  /** The checksum of the program's files, as `roost flash` prints it. */
  readonly program?: string;
  /** Equal for members that get the same program files from one folder. */
  readonly programGroup?: string;
  /** The checksum of the levels, schedule and names that the whole zone shares. */
  readonly settings?: string;
  /** The deployment's health check is still running. */
  readonly trial?: boolean;
  /** Why the board gave up a later deployment. */
  readonly rolledBack?: string;
}

export interface ProgramError {
  readonly text: string;
  readonly atMs: number;
}

/** Their texts are often the only trace of an error in the owner's program. */
export const PROGRAM_CODES: ReadonlySet<unknown> = new Set(codesWith('program'));

/** `error` is part of a traceback. Roost itself adds `start` and `exit`. */
export const OUTPUT_KINDS = ['print', 'error', 'start', 'exit'] as const;
export type OutputKind = (typeof OUTPUT_KINDS)[number];

export interface OutputLine {
  /** On the reader's wall clock. */
  readonly atMs: number;
  readonly kind: OutputKind | 'gap';
  /** Safe to print. */
  readonly text: string;
}

export interface ProgramOutput {
  readonly lines: readonly OutputLine[];
  /** Where the next request continues. */
  readonly cursor: string;
}
