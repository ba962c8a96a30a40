/** `roost replay TRACE`: checks that the current code reproduces a recorded trace. */

import { statSync } from 'node:fs';
import { version } from '../../firmware/index.ts';
import {
  changesOf,
  type Difference,
  linesOf,
  type ReplayResult,
  TraceError,
  TraceReplay,
} from '../../sim/replay/index.ts';
import { plural } from '../../src/common/format.ts';
import { EXIT, ExitError } from '../cli/errors.ts';
import { say } from '../cli/say.ts';

interface Options {
  readonly trace: string;
  readonly member?: string;
  readonly json?: boolean;
}

/** Sets exit code 6 on a difference. Throws an ExitError for an unusable trace. */
export async function run({ trace, member, json }: Options): Promise<void> {
  if (statSync(trace).isDirectory())
    throw new ExitError(
      `${trace} is a directory; specify a trace file, for example ${trace}/r1.ndjson`,
      EXIT.config,
    );
  const result = await replay(trace, member ?? null);
  if (result.cutLine !== null)
    say(`${trace}:${result.cutLine}: ignoring the last line, which is truncated`);
  const others = result.recordedWith.filter((other) => other !== version);
  if (others.length > 0)
    say(`${trace} was recorded with Roost ${others.join(', ')}, but this is Roost ${version}`);
  const { lives: incarnations, steps, outputs, differences } = result;
  process.stdout.write(
    json
      ? `${JSON.stringify({ schemaVersion: 1, lives: incarnations, steps, outputs, differences })}\n`
      : report(trace, result),
  );
  if (differences.length > 0) process.exitCode = EXIT.promise;
}

async function replay(trace: string, member: string | null): Promise<ReplayResult> {
  try {
    const replaying = new TraceReplay(member);
    for await (const line of linesOf(trace)) replaying.take(line);
    return replaying.end();
  } catch (error) {
    if (!(error instanceof TraceError)) throw error;
    const location = error.line === null ? trace : `${trace}:${error.line}`;
    throw new ExitError(`${location}: ${error.message}`, EXIT.config, { cause: error });
  }
}

function report(trace: string, result: ReplayResult): string {
  const { lives: incarnations, members, steps, outputs, differences } = result;
  const replayed =
    `${plural(incarnations, 'run')} of ${members.join(', ')}, ` +
    `${plural(steps, 'step')}, ${plural(outputs, 'output')}`;
  if (differences.length === 0) return `${trace}: replay matches the recording (${replayed})\n`;
  const found = differences.map((difference) => describe(trace, difference)).join('');
  return `${found}${trace}: ${plural(differences.length, 'difference')} found (matched until then: ${replayed})\n`;
}

/** The maximum number of differing fields to list. */
const CHANGES_SHOWN = 8;

function describe(trace: string, { line, member, expected, got }: Difference): string {
  const lines = [
    `${trace}:${line}: ${member} behaves differently from the recording`,
    `  recorded  ${JSON.stringify(expected)}`,
    `  replayed  ${got === null ? 'no output' : JSON.stringify(got)}`,
  ];
  if (expected.event === got?.event)
    for (const change of changesOf(expected, got).slice(0, CHANGES_SHOWN))
      lines.push(`  changed   ${change}`);
  return `${lines.join('\n')}\n`;
}
