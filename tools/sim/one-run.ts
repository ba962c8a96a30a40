/** Repeats one run to write its trace, its report or a shrunk scenario. */

import { closeSync, openSync, writeFileSync, writeSync } from 'node:fs';
import { nodeCrypto, pathArgument, quoted, version } from '../../firmware/index.ts';
import { type Summary, shrink } from '../../sim/campaign/index.ts';
import type { Scenario } from '../../sim/index.ts';
import { type FleetInput, KeptRecords, renderReport } from '../../sim/report/index.ts';
import { Recording, Run } from '../../sim/run/index.ts';
import {
  failureComment,
  memberIds,
  padAndCorridorIds,
  scenarioText,
} from '../../sim/scenario/index.ts';
import { formatDuration, plural } from '../../src/common/format.ts';
import { allRobots, memberIds as rosterIds } from '../../src/protocol/index.ts';
import type { TraceRecord } from '../../src/runtime/trace.ts';
import { speedNotes } from './overview.ts';
import { advance, type OnProgress } from './run-seed.ts';

export interface Outputs {
  readonly trace?: string;
  readonly report?: string;
  readonly shrink?: string;
}

interface RunOrigin {
  readonly commit: string | null;
  /** The command that repeats the run. */
  readonly command: string;
}

/** What the campaign has found out about the run. */
interface Findings {
  readonly summary: Summary;
  readonly fleet: Omit<FleetInput, 'notes'>;
  /** The report's diagram shows only the start of the run, unless a guarantee is violated. */
  readonly isExcerpt: boolean;
  readonly onProgress: OnProgress;
}

/** A diagram of an excerpt needs fewer records than one that must explain a failure. */
const EXCERPT_RECORDS = 20_000;
const MINUTE_MS = 60_000;
const MAX_EXCERPT_MS = 6 * 60 * MINUTE_MS;

/** Writes the requested outputs for one zone's scenario, and returns messages for the user. */
export function showRun(
  scenario: Scenario,
  outputs: Outputs,
  about: RunOrigin,
  findings: Findings,
): string[] {
  const messages: string[] = [];
  const { summary, fleet, isExcerpt, onProgress } = findings;
  const excerptMs = isExcerpt ? excerptEndMs(scenario, fleet) : null;
  const { failure, ...recorded } = record(scenario, outputs, excerptMs, onProgress);
  const isZoned = scenario.roster !== undefined && fleet.zones.length > 1;
  if (outputs.trace !== undefined)
    messages.push(
      `wrote the trace${isZoned ? ` of zone ${scenario.zone}` : ''} to ${outputs.trace}${isZoned ? '; use --set zone=NAME to select another zone' : ''}`,
    );
  if (outputs.report !== undefined) {
    const size = `${plural(summary.robots.length, 'robot')} and ${plural(summary.pads.length, 'pad')}`;
    const html = renderReport({
      title: isExcerpt
        ? `${size} for ${formatDuration(scenario.forMs)}`
        : `${size}, seed ${scenario.seed}`,
      ...about,
      ...membersOf(scenario),
      scenario: scenario.roster ? null : scenarioText(scenario),
      failure,
      ...recorded,
      outcomes: summary,
      workShare: summary.workShare,
      notChecked: summary.notChecked,
      summary: {
        Admissions: summary.entries,
        'Frames received': summary.deliveries,
        'Trace hash': summary.traceHash!,
      },
      fleet: { ...fleet, notes: notesOn(scenario) },
      excerpt:
        excerptMs === null
          ? null
          : `The diagram shows the first ${formatDuration(excerptMs)}${isZoned ? ` in zone ${scenario.zone}` : ''}. To see a later moment, ${outputs.trace === undefined ? 'add --trace FILE, and run roost view FILE' : `run roost view ${quoted(pathArgument(outputs.trace))}`} --at TIME.`,
    });
    writeFileSync(outputs.report, html);
    messages.push(`wrote the report to ${outputs.report}; open it in a browser`);
  }
  if (outputs.shrink !== undefined) messages.push(writeShrunk(scenario, outputs.shrink, about));
  return messages;
}

function notesOn({ speed, faults, script }: Scenario): string[] {
  const heals = faults.length > 0 || script.some((event) => ['heal', 'settle'].includes(event.do));
  const drop =
    'whenever faults end or become permanent, the simulator sets the batteries to requestBelow, to check that every robot gets a pad again';
  return [...speedNotes(speed), ...(heals ? [drop] : [])];
}

function membersOf(scenario: Scenario) {
  const { roster } = scenario;
  if (!roster)
    return {
      robots: memberIds({ ...scenario, corridors: 0, guard: 'robots' }),
      pads: padAndCorridorIds(scenario),
    };
  const [robots, pads] = [allRobots(roster), roster.pads].map((all) => all.map(({ id }) => id));
  return { robots: robots!, pads: pads!, ids: rosterIds(roster) };
}

/** Shortly after a pad has changed hands, or else after the first docking. Null for the whole run. */
function excerptEndMs(
  { forMs, zone, speed }: Scenario,
  { zones }: Findings['fleet'],
): number | null {
  const { robots, pads } = zones.find((history) => history.zone === zone) ?? zones[0]!;
  const dockedMs = robots.flatMap(({ charging }) => charging[0]?.[0] ?? []).sort((a, b) => a - b);
  // Once more robots have docked than there are pads, two of them have shared one.
  const untilMs = dockedMs[pads.length] ?? Math.min(dockedMs[0] ?? forMs, MAX_EXCERPT_MS / speed);
  const endMs = untilMs + MINUTE_MS / speed;
  return endMs < forMs ? endMs : null;
}

function writeShrunk(scenario: Scenario, path: string, { commit, command }: RunOrigin): string {
  const shrunk = shrink(scenario, nodeCrypto);
  if (!shrunk)
    return `${path} was not written: no guarantee was violated, so there is nothing to shrink`;
  const { failure, decisions, tried } = shrunk;
  const comment = failureComment({ ...failure, seed: scenario.seed, commit, command });
  writeFileSync(path, scenarioText(shrunk.scenario, comment));
  if (shrunk.scenario === scenario)
    return `cannot shrink this run, because its recorded faults do not reproduce the violation; wrote the full scenario with its seed to ${path}`;
  const result =
    decisions === 0
      ? 'the violation occurs without any faults'
      : `reduced ${plural(decisions, 'fault event')} to ${shrunk.scenario.script.length} in ${plural(tried, 'run')}`;
  return `${result}; wrote ${path}; repeat: roost sim ${quoted(pathArgument(path))}`;
}

/** Only the first zone is recorded, because all zones of a scenario use the same member ids. */
function record(
  scenario: Scenario,
  outputs: Outputs,
  excerptMs: number | null,
  onProgress: OnProgress,
) {
  const kept = new KeptRecords(null, excerptMs === null ? undefined : EXCERPT_RECORDS);
  const file = outputs.trace === undefined ? null : openLines(outputs.trace);
  const keptUntilMs = excerptMs ?? scenario.forMs;
  let recording: Recording | null = null;
  const sink = (made: TraceRecord): void => {
    file?.write(made);
    if (outputs.report !== undefined && made.mono <= keptUntilMs) kept.add(made);
  };
  const run = new Run(scenario, {
    crypto: nodeCrypto,
    traceFrames: true,
    version,
    observe: (swarm) => {
      if (recording) return [];
      recording = new Recording(swarm, sink);
      return [recording];
    },
  });
  advance(run, file ? scenario.forMs : keptUntilMs, onProgress);
  const { failure } = run;
  if (failure) (recording as Recording | null)?.onBroken(failure.promise, failure.what);
  file?.end();
  return { failure, ...kept.end() };
}

/** Buffers lines, because a run produces thousands per second. */
function openLines(path: string): { write(record: TraceRecord): void; end(): void } {
  const file = openSync(path, 'w');
  let text = '';
  const flush = (): void => {
    writeSync(file, text);
    text = '';
  };
  return {
    write(record) {
      text += `${JSON.stringify(record)}\n`;
      if (text.length > 1_000_000) flush();
    },
    end() {
      flush();
      closeSync(file);
    },
  };
}
