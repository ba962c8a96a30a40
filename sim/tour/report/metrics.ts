/** The metrics that the report draws, one chart each. */
import { threeDigits } from '../../report/columns.ts';
import type { ComparedRow, ElectionRow, ExclusionRow } from '../rows.ts';
import { timeText } from '../text.ts';

/** `time` is logarithmic in milliseconds, with ticks at familiar durations. */
export type Scale = 'linear' | 'log' | 'time';

interface Series<Row> {
  /** The line style: thick, thin, or dashed for the paper's formula. */
  readonly look: 'own' | 'beside' | 'paper';
  /** Shown in the legend and in the table. */
  readonly label: string;
  readonly of: (row: Row) => number | null;
}

export interface Metric<Row> {
  readonly title: string;
  /** A sentence or two on what is measured and which direction is better. */
  readonly meaning: string;
  readonly scale: Scale;
  readonly text: (value: number) => string;
  /** The main measurement comes first. */
  readonly series: readonly [Series<Row>, ...Series<Row>[]];
  /** The paper's formula as text. */
  readonly formula?: (row: Row) => string;
}

const inStyle =
  (look: Series<unknown>['look']) =>
  <Row>(label: string, of: Series<Row>['of']): Series<Row> => ({ look, label, of });
const own = inStyle('own');
const beside = inStyle('beside');
/** The theoretical value from the paper. */
const paper = {
  look: 'paper',
  label: 'Theory',
  of: ({ theory }: ComparedRow) => theory.frames,
} as const;
const formula = ({ theory }: ComparedRow): string => theory.formula;

const count = { scale: 'log', text: threeDigits } as const;
const time = { scale: 'time', text: (ms: number) => `${timeText(ms)}` } as const;
const share = { scale: 'linear', text: (part: number) => `${threeDigits(100 * part)} %` } as const;

export const EXCLUSION_METRICS: readonly Metric<ExclusionRow>[] = [
  {
    ...count,
    title: 'Frames per entry',
    meaning:
      'Frames sent each time a robot enters the pad. Fewer frames leave more capacity for other traffic.',
    series: [
      own('Full load', (row) => row.framesPerEntry),
      beside('No contention', (row) => row.aloneFramesPerEntry),
      paper,
    ],
    formula,
  },
  {
    ...count,
    title: 'Bytes per entry',
    meaning:
      'Bytes sent each time a robot enters the pad. Some messages are larger because they carry a queue.',
    series: [own('Full load', (row) => row.bytesPerEntry)],
  },
  {
    ...time,
    title: 'Client delay',
    meaning: 'Time from request to entry when no other robot is waiting.',
    series: [own('Mean', (row) => row.clientDelayMs)],
  },
  {
    ...time,
    title: 'Synchronization delay',
    meaning: 'Time from one robot’s exit to the next robot’s entry, under full load.',
    series: [own('Median', (row) => row.syncDelayMs)],
  },
  {
    ...time,
    title: 'Waiting time',
    meaning:
      'Time from request to entry under full load, when each robot leaves the pad immediately.',
    series: [
      own('Median', (row) => row.waitP50Ms),
      beside('99th percentile', (row) => row.waitP99Ms),
      beside('Maximum', (row) => row.waitMaxMs),
    ],
  },
  {
    ...share,
    title: 'Fairness',
    meaning:
      'Jain’s fairness index of entries per robot. At 100 %, all robots entered equally often.',
    series: [own('Full load', (row) => row.fairness)],
  },
  {
    ...count,
    title: 'Throughput',
    meaning: 'Entries per minute when each robot leaves the pad immediately.',
    series: [own('Full load', (row) => row.entriesPerMinute)],
  },
  {
    ...share,
    title: 'Channel utilization',
    meaning: 'Percentage of time that the radio channel is in use under full load.',
    series: [own('Full load', (row) => row.channelShare)],
  },
  {
    ...count,
    title: 'Idle traffic',
    meaning:
      'Frames per minute while no robot is requesting the pad, such as heartbeats or a circulating token.',
    series: [own('Frames per minute', (row) => row.idleFramesPerMinute)],
  },
];

export const ELECTION_METRICS: readonly Metric<ElectionRow>[] = [
  {
    ...count,
    title: 'Frames per election',
    meaning:
      'Frames sent from the leader’s crash until all remaining members agree on a new leader.',
    series: [
      own('Median', (row) => row.framesPerElection),
      beside('Maximum', (row) => row.worstFrames),
      paper,
    ],
    formula,
  },
  {
    ...time,
    title: 'Time without a leader',
    meaning:
      'Time from the leader’s crash until all remaining members agree on a new leader. Most of it is spent detecting the crash.',
    series: [own('Median', (row) => row.electionMs), beside('Maximum', (row) => row.worstMs)],
  },
];
