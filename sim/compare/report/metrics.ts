/** The metrics that the report draws, one chart each. */
import { threeDigits } from '../columns.ts';
import type { ElectionRow, ExclusionRow } from '../rows.ts';
import { timeText } from '../tables.ts';
import type { Scale } from './axis.ts';

/** The fields that charts need from any row. */
export interface Compared {
  readonly algorithm: string;
  readonly robots: number;
}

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

const own = <Row>(label: string, of: Series<Row>['of']): Series<Row> => ({
  look: 'own',
  label,
  of,
});
const beside = <Row>(label: string, of: Series<Row>['of']): Series<Row> => ({
  ...{ look: 'beside', label, of },
});
/** The theoretical value from the paper. */
const paper = {
  look: 'paper',
  label: 'by the paper',
  of: ({ theory }: ExclusionRow | ElectionRow) => theory.frames,
} as const;
const formula = ({ theory }: ExclusionRow | ElectionRow): string => theory.formula;

const count = { scale: 'log', text: threeDigits } as const;
const time = { scale: 'time', text: (ms: number) => `${timeText(ms)}` } as const;
const share = { scale: 'linear', text: (part: number) => `${threeDigits(100 * part)} %` } as const;

export const EXCLUSION_METRICS: readonly Metric<ExclusionRow>[] = [
  {
    ...count,
    title: 'Frames for an entry',
    meaning:
      'How many frames go on the air for each robot that comes onto the pad. Fewer leave room for others.',
    series: [
      own('all want the pad', (row) => row.framesPerEntry),
      beside('one wants it', (row) => row.aloneFramesPerEntry),
      paper,
    ],
    formula,
  },
  {
    ...count,
    title: 'Bytes for an entry',
    meaning: 'The same in bytes: some messages carry a queue along.',
    series: [own('all want the pad', (row) => row.bytesPerEntry)],
  },
  {
    ...time,
    title: 'Client delay',
    meaning: 'From wanting the pad to being on it, when nobody else wants it.',
    series: [own('in the median', (row) => row.clientDelayMs)],
  },
  {
    ...time,
    title: 'Synchronisation delay',
    meaning: 'From one robot’s exit to the next one’s entry, when all want the pad.',
    series: [own('in the median', (row) => row.syncDelayMs)],
  },
  {
    ...time,
    title: 'Waiting',
    meaning: 'From wanting the pad to being on it, when all want it and nobody needs time on it.',
    series: [
      own('half of all wait less', (row) => row.waitP50Ms),
      beside('99 % wait less', (row) => row.waitP99Ms),
      beside('the longest', (row) => row.waitMaxMs),
    ],
  },
  {
    ...share,
    title: 'Fairness',
    meaning:
      'Jain’s index of how often each robot came onto the pad: 100 % when all did so equally often.',
    series: [own('when all want the pad', (row) => row.fairness)],
  },
  {
    ...count,
    title: 'Entries a minute',
    meaning: 'How many can use the pad, if nobody needs time on it.',
    series: [own('when all want the pad', (row) => row.entriesPerMinute)],
  },
  {
    ...share,
    title: 'Share of the channel',
    meaning: 'Of the time, how much a frame is on the air while all want the pad.',
    series: [own('when all want the pad', (row) => row.channelShare)],
  },
  {
    ...count,
    title: 'Frames a minute at rest',
    meaning: 'What is said while nobody wants the pad: whoever watches over others has to talk.',
    series: [own('when nobody wants the pad', (row) => row.idleFramesPerMinute)],
  },
];

export const ELECTION_METRICS: readonly Metric<ElectionRow>[] = [
  {
    ...count,
    title: 'Frames for an election',
    meaning: 'From the crash of the leader until all who are up know the same new one.',
    series: [
      own('in the median', (row) => row.framesPerElection),
      beside('at worst', (row) => row.worstFrames),
      paper,
    ],
    formula,
  },
  {
    ...time,
    title: 'Time without a leader',
    meaning: 'The same in time. Most of it goes by until the crash is noticed.',
    series: [
      own('in the median', (row) => row.electionMs),
      beside('at worst', (row) => row.worstMs),
    ],
  },
];
