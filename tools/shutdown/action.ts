/** `roost shutdown`: stops the whole swarm gracefully, through its telemetry broker. */

import { setTimeout as sleep } from 'node:timers/promises';
import { loadZones, type SwarmConfig } from '../../firmware/config/index.ts';
import { brokerCredentials, MONITOR_USER, newProbeTopic } from '../../firmware/mqtt/index.ts';
import { telemetryUrls } from '../../firmware/telemetry/index.ts';
import { hasNoTrace, Shutdown, type ShutdownResult } from '../../monitor/server/shut-down.ts';
import type { SwarmView } from '../../monitor/view/view.ts';
import { formatDuration, plural } from '../../src/common/format.ts';
import {
  hasController,
  listedPads,
  listedRobots,
  type RobotEntry,
} from '../../src/protocol/index.ts';
import { testRetained } from '../broker/features.ts';
import { EXIT, ExitError } from '../cli/errors.ts';
import { printJson, say } from '../cli/say.ts';
import type { SwarmOptions } from '../cli/shared-options.ts';
import { openCommandConnection } from '../client/connection.ts';

interface ShutdownCommand extends SwarmOptions {
  /** Appears in each member's log. */
  readonly reason?: string | undefined;
  /** The timeout in milliseconds for robots to leave their pads, and for each group to exit. */
  readonly patience?: number | undefined;
}

const TIMEOUT_MS = 60_000;

export async function run(command: ShutdownCommand): Promise<void> {
  const zones = loadZones(command.config, { set: command.set });
  await using swarm = openCommandConnection(zones, 'shutdown');
  await swarm.ready();
  const startedMs = performance.now();
  const stop = (zone: SwarmConfig): Promise<ShutdownResult> =>
    new Shutdown(planOf(zone, swarm.view(), command), {
      view: swarm.view,
      command: (verb, member) => swarm.send({ verb, member, reason: command.reason ?? null }),
      sleep: (ms) => sleep(ms),
      nowMs: () => performance.now(),
      log: say,
    }).run();
  const ends = await Promise.all(zones.map(stop));
  const result: ShutdownResult = {
    stopped: ends.flatMap(({ stopped }) => stopped),
    absent: ends.flatMap(({ absent }) => absent),
    left: Object.assign({}, ...ends.map(({ left }) => left)),
  };
  const tookMs = performance.now() - startedMs;
  const end = await verifyAbsent(result, zones, swarm.view());
  const isCertain = reportAbsent(end.absent, swarm.view());
  report(end, { tookMs, isCertain, json: command.json === true });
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
    robots: listedRobots(roster)
      .filter(isHere)
      .map(({ id }) => id),
    pads: listedPads(roster)
      .filter(hasController)
      .map(({ id }) => id),
    gateway: telemetry?.gateway ?? null,
    timeoutMs: patience ?? TIMEOUT_MS,
  };
}

/**
 * A member without a status has never connected, provided that the broker retains messages and lets
 * this user read them. Otherwise it may still be running.
 */
async function verifyAbsent(
  result: ShutdownResult,
  zones: readonly SwarmConfig[],
  { robots, pads }: SwarmView,
): Promise<ShutdownResult> {
  const missing = new Set(result.absent.filter((id) => hasNoTrace(robots[id] ?? pads[id])));
  if (missing.size === 0) return result;
  const canRead = [...Object.values(robots), ...Object.values(pads)].some(
    ({ online }) => online !== null,
  );
  if ((await retainsMessages(zones)) ?? canRead) return result;
  const why =
    'no response, and no status on the broker; check the broker with roost doctor --as monitor';
  return {
    ...result,
    absent: result.absent.filter((id) => !missing.has(id)),
    left: { ...result.left, ...Object.fromEntries([...missing].map((id) => [id, why])) },
  };
}

/** Null if that cannot be tested. */
async function retainsMessages(zones: readonly SwarmConfig[]): Promise<boolean | null> {
  const config = zones[0]!;
  const credentials = brokerCredentials(config, MONITOR_USER);
  for (const url of telemetryUrls(zones)) {
    const support = await testRetained(
      { url, credentials },
      newProbeTopic(config.swarm, MONITOR_USER),
    );
    if (support !== null) return support.byName;
  }
  return null;
}

/** Returns whether all of these members are known to be offline. */
function reportAbsent(absent: readonly string[], { robots, pads }: SwarmView): boolean {
  const member = (id: string) => robots[id] ?? pads[id];
  // The broker shows the same after a shutdown as after a crash of the gateway.
  const isCutOff = (id: string) => member(id)?.unknown === 'gateway';
  const cutOff = absent.filter((id) => member(id)?.online === false && isCutOff(id));
  const offline = absent.filter((id) => member(id)?.online === false && !isCutOff(id));
  const unknown = absent.filter((id) => member(id)?.online !== false);
  if (offline.length > 0) say(`already offline: ${offline.join(', ')}`);
  if (cutOff.length > 0)
    say(
      `unreachable because the gateway is offline: ${cutOff.join(', ')}; ` +
        'if these members are still running, start the gateway and try again',
    );
  if (unknown.length > 0)
    say(`probably never started (no response, and no status on the broker): ${unknown.join(', ')}`);
  return offline.length === absent.length;
}

function report(
  { stopped, absent, left }: ShutdownResult,
  { tookMs, isCertain, json }: { tookMs: number; isCertain: boolean; json: boolean },
): void {
  if (json) {
    const document = { schemaVersion: 1, stopped, absent, left, tookMs: Math.round(tookMs) };
    printJson(document);
  }
  const silent = Object.entries(left);
  if (silent.length > 0) {
    const who = silent.map(([id, why]) => `${id} (${why})`).join(', ');
    throw new ExitError(
      `${silent.length} of ${stopped.length + silent.length} members may still be running: ${who}; ` +
        'try again, or stop them on their boards',
      EXIT.timeout,
    );
  }
  if (stopped.length > 0) say(stoppedText(stopped.length, tookMs));
  else say(isCertain ? 'no members were running' : 'no members were stopped');
}

export function stoppedText(members: number, tookMs: number): string {
  return `shut down ${plural(members, 'member')} in ${formatDuration(tookMs)}`;
}
