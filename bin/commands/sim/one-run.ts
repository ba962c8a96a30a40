/** Repeats one run to write its trace, its report or a shrunk scenario. */

import { closeSync, openSync, writeFileSync, writeSync } from 'node:fs';
import { nodeCrypto, pathArgument, version } from '../../../firmware/index.ts';
import {
  FleetLedger,
  fleetFigures,
  fleetWorkShare,
  outcomeFigures,
  outcomeWarning,
  shrink,
} from '../../../sim/campaign/index.ts';
import type { Scenario } from '../../../sim/index.ts';
import { KeptRecords, renderReport } from '../../../sim/report/index.ts';
import { Recording, Run } from '../../../sim/run/index.ts';
import {
  failureComment,
  memberIds,
  padAndCorridorIds,
  scenarioText,
} from '../../../sim/scenario/index.ts';
import { formatSeconds } from '../../../src/runtime/format.ts';
import type { TraceRecord } from '../../../src/runtime/trace.ts';
import { quoted } from '../../terminal/shell.ts';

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

/** Writes the requested outputs, and returns messages for the user. */
export function showRun(scenario: Scenario, outputs: Outputs, about: RunOrigin): string[] {
  const messages: string[] = [];
  const { failure, ...recorded } = record(scenario, outputs);
  if (outputs.trace !== undefined) messages.push(`the trace is in ${outputs.trace}`);
  if (outputs.report !== undefined) {
    const verdict = failure
      ? `${failure.promise} broken at ${formatSeconds(failure.atMs, 3)}`
      : (outcomeWarning(recorded.outcomes) ?? 'all promises kept');
    const html = renderReport({
      title: `seed ${scenario.seed}: ${verdict}`,
      ...about,
      scenario: scenarioText(scenario),
      robots: memberIds({ ...scenario, corridors: 0, guard: 'robots' }),
      pads: padAndCorridorIds(scenario),
      failure,
      ...recorded,
    });
    writeFileSync(outputs.report, html);
    messages.push(`the report is in ${outputs.report}; open it in a browser`);
  }
  if (outputs.shrink !== undefined) messages.push(writeShrunk(scenario, outputs.shrink, about));
  return messages;
}

function writeShrunk(scenario: Scenario, path: string, { commit, command }: RunOrigin): string {
  const shrunk = shrink(scenario, nodeCrypto);
  if (!shrunk) return `nothing was broken, so there is nothing to shrink: ${path} is not written`;
  const { failure, decisions, tried } = shrunk;
  const comment = failureComment({ ...failure, seed: scenario.seed, commit, command });
  writeFileSync(path, scenarioText(shrunk.scenario, comment));
  if (shrunk.scenario === scenario)
    return `the decisions of the run alone do not break it again: ${path} has its seed, and nothing is left out`;
  return (
    `decisions of chance: ${decisions}, shrunk to ${shrunk.scenario.script.length} in ${tried} runs: ` +
    `${path}; repeat: roost sim ${quoted(pathArgument(path))}`
  );
}

function record(scenario: Scenario, outputs: Outputs) {
  const kept = new KeptRecords();
  const file = outputs.trace === undefined ? null : openLines(outputs.trace);
  let recording: Recording | null = null;
  const ledgers: FleetLedger[] = [];
  const sink = (made: TraceRecord): void => {
    file?.write(made);
    if (outputs.report !== undefined) kept.add(made);
  };
  const run = new Run(scenario, {
    crypto: nodeCrypto,
    traceFrames: true,
    version,
    observe: (swarm) => {
      const ledger = new FleetLedger(swarm);
      ledgers.push(ledger);
      // Only the first zone is recorded, because all zones use the same member ids.
      if (recording) return [ledger];
      recording = new Recording(swarm, sink);
      return [ledger, recording];
    },
  });
  run.advance();
  const { failure, outcomes, entries, deliveries, traceHash } = run.result();
  const workShare = fleetWorkShare(fleetFigures(ledgers));
  if (failure) (recording as Recording | null)?.onBroken(failure.promise, failure.what);
  file?.end();
  const summary = { entries, 'frames heard': deliveries, 'trace hash': traceHash };
  return { failure, outcomes: outcomeFigures(outcomes), workShare, ...kept.end(), summary };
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
