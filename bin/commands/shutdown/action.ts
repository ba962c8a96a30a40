/** `roost shutdown`: stops the whole swarm gracefully, through its telemetry broker. */

import { randomUUID } from 'node:crypto';
import { userInfo } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import type { SwarmConfig } from '../../../firmware/config/index.ts';
import { loadZones } from '../../../firmware/config/index.ts';
import { transportOf } from '../../../firmware/radio/index.ts';
import { watchSwarm } from '../../../monitor/host/watch-swarm.ts';
import { Commander } from '../../../monitor/hub/commander.ts';
import { Shutdown, type ShutdownResult } from '../../../monitor/hub/shut-down.ts';
import type { SwarmView } from '../../../monitor/view/view.ts';
import { allRobots, type RobotEntry } from '../../../src/protocol/index.ts';
import { formatSeconds, plural } from '../../../src/runtime/format.ts';
import { EXIT, ExitError } from '../../errors.ts';
import { say } from '../../terminal/say.ts';

interface ShutdownCommand {
  readonly config: string;
  readonly set: readonly string[];
  /** Appears in each member's log. */
  readonly reason?: string | undefined;
  /** The timeout in milliseconds for robots to leave their pads, and for each group to exit. */
  readonly patience?: number | undefined;
  readonly json?: boolean | undefined;
}

const TIMEOUT_MS = 60_000;
const REPLY_WITHIN_MS = 5000;
/** Over a slow radio, a command and its reply take many turns. */
const SERIAL_REPLY_WITHIN_MS = 30_000;

export async function run(command: ShutdownCommand): Promise<void> {
  const zones = loadZones(command.config, { set: command.set });
  const swarm = connect(zones);
  try {
    await swarm.ready();
    const startedMs = performance.now();
    const stop = (zone: SwarmConfig): Promise<ShutdownResult> =>
      new Shutdown(planOf(zone, swarm.view(), command), {
        view: swarm.view,
        command: (verb, member) => swarm.command(verb, member, command.reason ?? null),
        sleep: (ms) => sleep(ms),
        nowMs: () => performance.now(),
        log: say,
      }).run();
    const end = mergeResults(await Promise.all(zones.map(stop)));
    report(end, performance.now() - startedMs, command.json === true);
  } finally {
    await swarm.close();
  }
}

function planOf(
  { roster, zone, telemetry }: SwarmConfig,
  { robots }: SwarmView,
  { patience }: ShutdownCommand,
) {
  /** A visitor is stopped in the zone where it currently is. */
  const isHere = ({ id, visitor }: RobotEntry): boolean => {
    const now = robots[id]?.zone ?? null;
    return now === null ? !visitor : now === zone;
  };
  return {
    robots: allRobots(roster)
      .filter(isHere)
      .map(({ id }) => id),
    pads: roster.pads.filter(({ guard }) => guard === 'controller').map(({ id }) => id),
    gateway: telemetry?.gateway ?? null,
    timeoutMs: patience ?? TIMEOUT_MS,
  };
}

/** Merges the results of all zones. */
function mergeResults(ends: readonly ShutdownResult[]): ShutdownResult {
  return {
    stopped: ends.flatMap(({ stopped }) => stopped),
    absent: ends.flatMap(({ absent }) => absent),
    left: Object.assign({}, ...ends.map(({ left }) => left)),
  };
}

/** Subscribes to the swarm's topics, and returns its view and a function that sends commands. */
function connect(zones: readonly SwarmConfig[]) {
  const isSlow = zones.some(({ radio }) => transportOf(radio).isSharedChannel);
  const utf8 = new TextEncoder();
  const commander = new Commander({
    swarm: zones[0]!.swarm,
    replyWithinMs: isSlow ? SERIAL_REPLY_WITHIN_MS : REPLY_WITHIN_MS,
    ports: {
      after(delayMs, act) {
        const timer = setTimeout(act, delayMs);
        return () => clearTimeout(timer);
      },
      newTransaction: randomUUID,
    },
    publish: (topic, payload) => link.publish(utf8.encode(topic), utf8.encode(payload), false),
  });
  const { link, view, ready } = watchSwarm(zones, 'shutdown', {
    topics: commander.topics,
    take(topic, payload) {
      if (!commander.takes(topic)) return false;
      commander.take(topic, payload);
      return true;
    },
  });
  return {
    view,
    ready,
    command: (
      verb: Parameters<Commander['send']>[0]['verb'],
      member: string,
      reason: string | null,
    ) => commander.send({ verb, member, reason }, requesterName(), view()),
    async close(): Promise<void> {
      commander.close();
      await link.close();
    },
  };
}

function requesterName(): string {
  try {
    return userInfo().username;
  } catch {
    // A container may run under a user id that has no name.
    return 'roost shutdown';
  }
}

function report({ stopped, absent, left }: ShutdownResult, tookMs: number, json: boolean): void {
  if (json) {
    const document = { schemaVersion: 1, stopped, absent, left, tookMs: Math.round(tookMs) };
    process.stdout.write(`${JSON.stringify(document)}\n`);
  }
  if (absent.length > 0) say(`not running, as far as the broker knows: ${absent.join(', ')}`);
  const silent = Object.entries(left);
  if (silent.length > 0) {
    const who = silent.map(([id, why]) => `${id} (${why})`).join(', ');
    throw new ExitError(
      `${silent.length} of ${stopped.length + silent.length} members have not stopped: ${who}; ` +
        'stop them on their boards, or try again',
      EXIT.timeout,
    );
  }
  const count = plural(stopped.length, 'member has', 'members have');
  say(
    stopped.length === 0
      ? 'nothing was running'
      : `${count} stopped, in ${formatSeconds(tookMs, 1)}`,
  );
}
