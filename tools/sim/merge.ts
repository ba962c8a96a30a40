/** `roost sim --merge`: reads the summaries of a campaign's shards and adds them up. */
import { isMapping, PLAIN, readBytes, textOf } from '../../firmware/config/index.ts';
import {
  emptySummary,
  fleetWorkShare,
  mergeSummaries,
  NO_OUTCOMES,
  type Summary,
} from '../../sim/campaign/index.ts';
import { EXIT, ExitError } from '../cli/errors.ts';

/** Throws an ExitError (3) for a file that is not a summary, or is from another commit. */
export function mergeFiles(paths: readonly string[]): Summary {
  let total = emptySummary(null);
  const texts = new Map<string, string>();
  for (const path of paths) {
    const text = readText(path);
    const same = texts.get(text);
    if (same !== undefined)
      throw new ExitError(
        `${path}: ${same === path ? 'specified twice' : `contains the same runs as ${same}`}; specify each shard only once`,
        EXIT.config,
      );
    texts.set(text, path);
    const summary = parseSummary(text, path);
    if (total.seeds > 0 && summary.commit !== total.commit)
      throw new ExitError(
        `${path}: produced by commit ${summary.commit}, but the previous files were produced by ${total.commit}; ` +
          'merge only results from the same commit',
        EXIT.config,
      );
    total = mergeSummaries(total, summary);
  }
  return total;
}

const MAX_BYTES = 4 * 1024 * 1024;
const HINT = 'use files that contain the output of roost sim --json';

function readText(path: string): string {
  const { bytes } = readBytes(path, MAX_BYTES, { what: PLAIN, missing: HINT, folder: HINT }, path);
  return textOf(bytes, path);
}

function parseSummary(text: string, path: string): Summary {
  const bad = (what: string): never => {
    throw new ExitError(`${path}: ${what}; ${HINT}`, EXIT.config);
  };
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (error) {
    return bad(`not valid JSON (${(error as Error).message})`);
  }
  if (typeof value !== 'object' || value === null) return bad('not a simulation summary');
  const summary = value as Summary;
  if (summary.schemaVersion !== 1) return bad('produced by an incompatible version of Roost');
  const numbers = ['seeds', 'entries', 'entryFrames', 'deliveries', 'cpuSeconds'] as const;
  const invalid = numbers.find((name) => typeof summary[name] !== 'number');
  if (invalid !== undefined) return bad(`${invalid} is missing or not a number`);
  if (!Array.isArray(summary.failures) || typeof summary.frames !== 'object' || !summary.sometimes)
    return bad('not a simulation summary');
  // Summaries from older releases lack some fields.
  const none = emptySummary(null);
  const whole = { ...none, ...summary, sometimes: { ...none.sometimes, ...summary.sometimes } };
  // Every release wrote these four counts, so they get no default.
  const { dockings, chargesCompleted, chargesInterrupted, ranEmpty, ...newer } = none.outcomes;
  if (isMapping(whole.outcomes)) whole.outcomes = { ...newer, ...whole.outcomes };
  if (!isMapping(whole.transitions)) return bad('transitions is not a mapping');
  if (!isMapping(whole.exceptions) || !Object.values(whole.exceptions).every(Number.isFinite))
    return bad('the exception counts are not numbers');
  // Older releases could not tell a retry from a new situation.
  whole.situations = summary.situations ?? whole.exceptions;
  if (!isMapping(whole.situations) || !Object.values(whole.situations).every(Number.isFinite))
    return bad('the situation counts are not numbers');
  if (!isMapping(whole.disk)) return bad('disk is not a mapping');
  if (!Array.isArray(whole.robots)) return bad('robots is not a list');
  if (!hasValidOutcomes(whole)) return bad('the outcome counts are not numbers');
  return { ...whole, workShare: fleetWorkShare(whole) };
}

function hasValidOutcomes(summary: Summary): boolean {
  const { outcomes, interruptions, runsWithOutcomes, runsWithoutCharge } = summary;
  if (!isMapping(outcomes) || !isMapping(interruptions)) return false;
  const names = Object.keys(NO_OUTCOMES.outcomes) as (keyof typeof outcomes)[];
  const counts = [...names.map((name) => outcomes[name]), ...Object.values(interruptions)];
  return [...counts, runsWithOutcomes, runsWithoutCharge].every(Number.isFinite);
}
