/**
 * `roost compare`: measures Roost against classic algorithms in the simulator, or runs a small
 * experiment on one idea.
 */

import { accessSync, constants, mkdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { nodeCrypto } from '../../firmware/index.ts';
import { writeAtomically } from '../../firmware/store/index.ts';
import {
  adviceFor,
  type Comparison,
  candidates,
  contenders,
  type ElectionRow,
  EXPERIMENTS,
  type ExclusionRow,
  electionRows,
  electionText,
  exclusionRows,
  exclusionText,
  faultsWhere,
  type Medium,
  PROFILES,
  type Profile,
  type ProfileName,
  type Topic,
  usualOf,
  usualSizes,
} from '../../sim/tour/index.ts';
import { usageError } from '../cli/errors.ts';
import { printJson } from '../cli/say.ts';

interface CompareCommand {
  readonly topic?: Topic;
  readonly profile?: ProfileName;
  readonly medium?: Medium;
  readonly robots?: number;
  readonly seed?: number;
  readonly report?: string;
  readonly pictures?: string;
  readonly json?: boolean;
}

export async function run(command: CompareCommand): Promise<void> {
  const { topic, profile: name = 'lan', report, pictures, json } = command;
  if (topic === 'policies') return (await import('./policies.ts')).run(command);
  if (topic !== undefined && topic !== 'elections') return printExperiment(topic, command);
  if (pictures !== undefined) {
    const { pictures: _, ...others } = command;
    const other = Object.entries(others).find(([, value]) => value !== undefined)?.[0];
    if (other !== undefined)
      throw usageError(
        `--pictures cannot be combined with ${other === 'topic' ? topic : `--${other}`}: remove one of them`,
      );
    return await drawPictures(pictures);
  }
  // Fail now, not after minutes of measuring.
  if (report !== undefined) accessSync(dirname(report), constants.W_OK);
  const exclusion: ExclusionRow[] = [];
  const elections: ElectionRow[] = [];
  const advice: (string | null)[] = [];
  for (const profile of PROFILES[name]) {
    const comparison = comparisonOf(command, profile);
    if (topic === 'elections') {
      const rows = electionRows({ ...comparison, candidates: candidates(nodeCrypto) });
      elections.push(...rows);
      print(json, electionText(profile, rows));
    } else {
      const rows = exclusionRows({ ...comparison, contenders: contenders(nodeCrypto) });
      exclusion.push(...rows);
      advice.push(adviceFor(profile, usualOf(rows)));
      print(json, exclusionText(profile, rows));
    }
  }
  if (json) printRows([...exclusion, ...elections]);
  if (report === undefined) return;
  const { renderComparison } = await import('../../sim/tour/report/index.ts');
  const page = renderComparison({
    title: `${topic === 'elections' ? 'Leader election' : 'Mutual exclusion'} algorithms (${name})`,
    command: commandText(command),
    advice: advice.filter((sentence) => sentence !== null).join(' ') || null,
    text: PROFILES[name]
      .map((profile) => `Profile "${profile.name}": ${profile.what}.`)
      .join('\n\n'),
    exclusion,
    elections,
  });
  writeAtomically(report, page);
  process.stderr.write(`wrote the report to ${report}; open it in a browser\n`);
}

async function drawPictures(folder: string): Promise<void> {
  const { algorithmPictures } = await import('../../sim/tour/report/index.ts');
  mkdirSync(folder, { recursive: true });
  for (const [name, svg] of algorithmPictures(nodeCrypto)) {
    const path = join(folder, name);
    writeAtomically(path, svg);
    process.stdout.write(`${path}\n`);
  }
}

function printRows(rows: readonly (ExclusionRow | ElectionRow)[]): void {
  const shown = rows.map((row) => ({
    ...row,
    safeUnder: faultsWhere<string>(row, ({ safe }) => safe),
    liveUnder: faultsWhere<string>(row, ({ live }) => live),
  }));
  printJson({ schemaVersion: 1, rows: shown });
}

/** The command that repeats this comparison. */
function commandText({ topic, profile, medium, robots, seed }: CompareCommand): string {
  const options = Object.entries({ profile, medium, robots, seed });
  const given = options.flatMap(([name, value]) =>
    value === undefined ? [] : [`--${name} ${value}`],
  );
  return ['roost compare', ...(topic ? [topic] : []), ...given].join(' ');
}

function comparisonOf(
  { medium, robots, seed = 1 }: CompareCommand,
  profile: Profile,
): Omit<Comparison, 'contenders'> {
  return {
    profile,
    medium: medium ?? profile.medium,
    sizes: robots === undefined ? usualSizes(profile) : [robots],
    seed,
    onProgress: (algorithm, size) => showProgress(`${profile.name}: ${algorithm}, ${size} robots`),
  };
}

/** An experiment has fixed parameters, so options that it would ignore are rejected. */
function printExperiment(topic: Topic, { json, topic: _, ...options }: CompareCommand): void {
  const [first] = Object.keys(options);
  if (first !== undefined)
    throw usageError(
      `compare ${topic} does not accept --${first}: remove the option, or omit the topic to compare algorithms (roost compare --${first} ...)`,
    );
  const experiment = EXPERIMENTS.find(({ name }) => name === topic)!;
  const text = experiment.run(nodeCrypto);
  if (json) printJson({ schemaVersion: 1, topic, text });
  else process.stdout.write(`${text}\n`);
}

function print(json: boolean | undefined, text: string): void {
  showProgress('');
  if (!json) process.stdout.write(text);
}

function showProgress(text: string): void {
  if (process.stderr.isTTY) process.stderr.write(`\r${text}\x1b[K`);
}
