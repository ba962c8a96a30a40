/** `roost logs`: prints the logbook of a robot or pad, or its program's output. */

import { setTimeout as sleep } from 'node:timers/promises';
import { loadZones } from '../../firmware/config/index.ts';
import { monotonicClock } from '../../firmware/index.ts';
import type { LogbookReply } from '../../monitor/server/logbook-requests.ts';
import type { LogbookEntry } from '../../monitor/view/logbook.ts';
import { EXIT, ExitError } from '../cli/errors.ts';
import { say } from '../cli/say.ts';
import { findTarget } from '../operate/targets.ts';
import { type LogbookConnection, openLogbookConnection } from './connection.ts';
import { lineOf, localTime, newEntries, onInterruption } from './lines.ts';

interface LogsCommand {
  readonly config: string;
  readonly set: readonly string[];
  /** On this computer's wall clock. */
  readonly fromMs: number;
  readonly timeoutMs: number;
  readonly output?: boolean | undefined;
  readonly ssh?: string | undefined;
  readonly follow?: boolean | undefined;
  readonly json?: boolean | undefined;
}

const FOLLOW_MS = 1000;
/** Successive ranges overlap, because an entry can change after its time, as with a late reply. */
const OVERLAP_MS = 180_000;

export async function run(typed: string, command: LogsCommand): Promise<void> {
  const zones = loadZones(command.config, { set: command.set });
  const { id, label } = findTarget(zones, typed, command);
  if (command.output) {
    await using printer = new (await import('./output.ts')).OutputPrinter(zones, id, command);
    return await printer.run();
  }
  const monitor = openLogbookConnection(zones, command);
  try {
    const reply = await monitor.ask(id, Date.now() - command.fromMs);
    if (typeof reply === 'string') throw new ExitError(reply, EXIT.unreachable);
    const { entries, truncated } = reply;
    if (truncated) say(`only the newest ${entries.length} entries are shown`);
    if (entries.length === 0 && !command.json)
      say(`nothing was recorded for ${label} since ${localTime(command.fromMs)}`);
    print(id, reply, null, command);
    if (command.follow) await follow(monitor, id, entries, command);
  } finally {
    await monitor.close();
  }
}

/** Runs until the process is stopped, and catches up after an outage. */
async function follow(
  monitor: LogbookConnection,
  member: string,
  first: readonly LogbookEntry[],
  command: LogsCommand,
): Promise<never> {
  onInterruption(() => process.exit(EXIT.done));
  const clock = monotonicClock();
  let fromMs = clock.nowMs() - Math.min(OVERLAP_MS, Date.now() - command.fromMs);
  let previous = first;
  let isFailing = false;
  for (;;) {
    await sleep(FOLLOW_MS);
    const reply = await monitor.ask(member, clock.nowMs() - fromMs);
    if (typeof reply !== 'string') {
      print(member, reply, previous, command);
      previous = reply.entries;
      fromMs = Math.max(fromMs, clock.nowMs() - OVERLAP_MS);
    } else if (!isFailing) say(`retrying: ${reply}`);
    isFailing = typeof reply === 'string';
  }
}

/** With `previous`, this is an update, in which an entry that has ended has the time of its end. */
function print(
  member: string,
  reply: LogbookReply,
  previous: readonly LogbookEntry[] | null,
  { json }: LogsCommand,
): void {
  const entries = newEntries(reply.entries, previous ?? []);
  if (previous && entries.length === 0) return;
  const timeOf = ({ atMs, untilMs }: LogbookEntry): number => (previous && untilMs) ?? atMs;
  entries.sort((a, b) => timeOf(a) - timeOf(b));
  const document = { schemaVersion: 1, member, entries, truncated: reply.truncated };
  const lines = json ? [JSON.stringify(document)] : entries.map((one) => lineOf(one, timeOf(one)));
  process.stdout.write(lines.map((line) => `${line}\n`).join(''));
}
