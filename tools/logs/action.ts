/** `roost logs`: prints the logbook of a robot or pad, or its program's output. */

import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { loadZones, type SwarmConfig } from '../../firmware/config/index.ts';
import { monotonicClock, onFile } from '../../firmware/index.ts';
import { brokerCredentials, MONITOR_USER, openToolLink } from '../../firmware/mqtt/index.ts';
import { telemetryUrls } from '../../firmware/telemetry/index.ts';
import { ReplyCollector } from '../../monitor/server/logbook-pages.ts';
import {
  type LogbookReply,
  type LogbookRequest,
  logbookReplyTopic,
  logbookRequestTopic,
} from '../../monitor/server/logbook-requests.ts';
import type { LogbookEntry } from '../../monitor/view/logbook.ts';
import { EXIT, ExitError } from '../cli/errors.ts';
import { say } from '../cli/say.ts';
import type { SwarmOptions } from '../cli/shared-options.ts';
import { findTarget } from '../operate/targets.ts';
import { lineOf, localTime, newEntries, onInterruption } from './lines.ts';

interface LogsCommand extends SwarmOptions {
  readonly id: string;
  /** On this computer's wall clock. */
  readonly fromMs: number;
  readonly timeoutMs: number;
  readonly output?: boolean | undefined;
  readonly ssh?: string | undefined;
  readonly follow?: boolean | undefined;
}

const FOLLOW_MS = 1000;
/** Successive ranges overlap, because an entry can change after its time, as with a late reply. */
const OVERLAP_MS = 180_000;

export async function run(command: LogsCommand): Promise<void> {
  const zones = loadZones(command.config, { set: command.set });
  const { id, label } = findTarget(zones, command.id, command);
  if (command.output) {
    await using printer = new (await import('./output.ts')).OutputPrinter(zones, id, command);
    return await printer.run();
  }
  await using monitor = openLogbookConnection(zones, command);
  const reply = await monitor.ask(id, Date.now() - command.fromMs);
  if (typeof reply === 'string') throw new ExitError(reply, EXIT.unreachable);
  const { entries, truncated } = reply;
  if (truncated) say(`only the newest ${entries.length} entries are shown`);
  if (entries.length === 0 && !command.json)
    say(`nothing was recorded for ${label} since ${localTime(command.fromMs)}`);
  print(id, reply, null, command);
  if (command.follow) await follow(monitor, id, entries, command);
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

interface LogbookConnection extends AsyncDisposable {
  /** Resolves with the reply, or with the reason why there is none. */
  ask(member: string, lengthMs: number): Promise<LogbookReply | string>;
}

/** Also the time in which the replies of several monitors are compared. */
const POLL_MS = 200;
const POLLS_PER_REQUEST = 10;

/** Throws UserError if the swarm has no telemetry. */
function openLogbookConnection(
  zones: readonly SwarmConfig[],
  { config, timeoutMs }: { readonly config: string; readonly timeoutMs: number },
): LogbookConnection {
  const { swarm } = zones[0]!;
  const client = `c${randomBytes(8).toString('hex')}`;
  let collector = new ReplyCollector();
  const clock = monotonicClock();
  /** Monitors number their entries differently, so the same one is asked for as long as it replies. */
  let hub: string | undefined;
  const link = openToolLink({
    url: telemetryUrls(zones),
    credentials: brokerCredentials(zones[0]!, MONITOR_USER),
    clientName: `roost-${swarm}-logs`,
    topics: [logbookReplyTopic(swarm, client)],
    backlogBytes: 64 * 1024,
    onMessage(_topic, payload) {
      collector.take(payload);
    },
  });
  const send = (request: LogbookRequest): boolean =>
    link.publish(
      Buffer.from(logbookRequestTopic(swarm)),
      Buffer.from(JSON.stringify(request)),
      false,
    );
  const replies = (): LogbookReply[] =>
    collector.replies.filter((reply) => reply.hub === (hub ?? reply.hub));
  return {
    async ask(member, lengthMs) {
      // The start stays fixed, however long connecting and retrying take.
      const fromMs = clock.nowMs() - Math.max(0, lengthMs);
      await link.triedAllNodes();
      collector = new ReplyCollector();
      for (let poll = 0; replies().length === 0 && poll * POLL_MS < timeoutMs; poll += 1) {
        if (link.downReason !== null) return link.downReason;
        if (poll % POLLS_PER_REQUEST === 0)
          send({ client, member, lengthMs: clock.nowMs() - fromMs, hub });
        await waitForPages(collector);
      }
      const start = ({ sinceMs }: LogbookReply): number => sinceMs ?? Number.MAX_SAFE_INTEGER;
      const [longest] = replies().sort((a, b) => start(a) - start(b));
      hub = longest?.hub;
      return (
        longest ??
        `no monitor replied. The logbook needs a running monitor without --history none; to start one, run: roost monitor${onFile(config)}`
      );
    },
    [Symbol.asyncDispose]: () => link.close(),
  };
}

/** Waits for one poll, and then for as long as pages keep arriving. */
async function waitForPages(collector: ReplyCollector): Promise<void> {
  let before: number;
  do {
    before = collector.pendingPages;
    await sleep(POLL_MS);
  } while (collector.pendingPages > before);
}
