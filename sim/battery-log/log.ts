/** What the importer of battery logs takes, returns and throws. */
import type { ChemistryName } from '../../hardware/board/chemistry.ts';
import type { BatteryRecording } from '../world/battery-recording.ts';

export const ROLES = ['time', 'percent', 'voltage', 'current', 'charging'] as const;
export type Role = (typeof ROLES)[number];

export const TIME_UNITS = ['ns', 'us', 'ms', 's', 'min', 'h', 'd'] as const;
export type TimeUnit = (typeof TIME_UNITS)[number];

/** Overrides what the importer would assume. A role takes a column's name or number, or `none`. */
export interface LogSettings extends Partial<Record<Role, string | number | undefined>> {
  readonly timeUnit?: TimeUnit | undefined;
  readonly robot?: string | number | undefined;
  readonly chemistry?: string | undefined;
  readonly cells?: number | undefined;
  readonly emptyVolts?: number | undefined;
  readonly fullVolts?: number | undefined;
  readonly followsVoltage?: boolean | undefined;
}

export interface Sample {
  readonly seconds: number;
  /** In volts or percent. */
  readonly reading: number;
  /** In the log's unit and with its sign. Like `flag`, it is NaN if unknown. */
  readonly current: number;
  /** 1 while charging, and otherwise -1. */
  readonly flag: number;
  readonly followsGap: boolean;
  /** The index in the log's `Values`. */
  readonly row: number;
  /** The reading without noise and load peaks. `split` sets it in place, to save memory. */
  trend: number;
}

export type PartKind = 'charge' | 'discharge';

export interface LogPart {
  readonly kind: PartKind;
  /** Since the start of the log. */
  readonly fromMs: number;
  readonly toMs: number;
  /** The estimated true levels. */
  readonly fromPercent: number;
  readonly toPercent: number;
  /** The simulator plays this part. */
  readonly isUsed: boolean;
}

export interface Pack {
  readonly chemistry: ChemistryName;
  readonly cells: number;
  /** The ends of the robot's linear formula. */
  readonly emptyVolts: number;
  readonly fullVolts: number;
}

/** Texts are in lower case and have no full stop. */
export interface Notes {
  readonly found: string[];
  readonly assumed: string[];
}

export interface LogSummary extends Notes {
  readonly file: string;
  readonly readings: number;
  readonly durationMs: number;
  /** Null for a log of percentages. */
  readonly pack: Pack | null;
  /** The voltage at work, five minutes after a full charge; null unless the log shows it. */
  readonly workingVolts: number | null;
  readonly parts: readonly LogPart[];
}

export interface BatteryLog {
  readonly summary: LogSummary;
  readonly recording: BatteryRecording;
  /** The log shows that the robot knows whether current flows. */
  readonly hasSensor: boolean;
  /** The percentage is played as the true level, despite weak evidence against that. */
  readonly isGaugeDoubtful: boolean;
  /** Enough of them for a plot. */
  readonly samples: readonly Sample[];
}

export const SHORTEN = 'keep only a few charges and discharges';

type LogErrorCode =
  | 'no-table'
  | 'too-large'
  | 'extra-cells'
  | 'missing-column'
  | 'ambiguous-column'
  | 'ambiguous-unit'
  | 'unreadable-cells'
  | 'several-robots'
  | 'unknown-robot'
  | 'too-few-readings'
  | 'no-discharge'
  | 'bad-formula';

export class LogError extends Error {
  readonly code: LogErrorCode;
  readonly fix: string;
  readonly line: number | null;

  constructor(code: LogErrorCode, what: string, fix: string, line: number | null = null) {
    super(what);
    this.code = code;
    this.fix = fix;
    this.line = line;
  }
}
