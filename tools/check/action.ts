/** `roost check`: validates a swarm file and its key, and prints the resolved settings. */

import {
  asListed,
  compileSwarm,
  type SwarmConfig,
  simulatedAmongReal,
  unmeasuredBatteryHints,
} from '../../firmware/config/index.ts';
import { ConfigError } from '../../firmware/index.ts';
import { checkStoredMembers, loadIntegrations, storedStates } from '../../firmware/member/index.ts';
import { shownUrl } from '../../firmware/mqtt/index.ts';
import { radioCapacity, transportOf } from '../../firmware/radio/index.ts';
import { majority, smallestQuorum } from '../../src/protocol/index.ts';
import { disableOptimizers } from '../cli/disable-optimizers.ts';
import { usageError } from '../cli/errors.ts';
import { printJson } from '../cli/say.ts';
import type { SwarmOptions } from '../cli/shared-options.ts';
import { checkedZones, warningsOf } from '../doctor/checked-swarm.ts';
import { requireAcceptedByLock } from '../members/new-swarm.ts';
import { storedRoster } from '../members/stored-roster.ts';
import { capacityWarnings } from '../plan/capacity-warnings.ts';
import { sharedAcrossZones } from '../shell/ssh/known-address.ts';
import { settingsText, signedNames } from './settings-text.ts';
import { notifyTexts, recoveryMs, summary, zonesSummary } from './summary.ts';

interface Options extends SwarmOptions {
  readonly settings?: boolean;
  /** The path that the swarm file will have on the board. */
  readonly compileFor?: string;
}

/** Throws ConfigError. With `json`, the problems are also printed as a document. */
export async function run(options: Options): Promise<void> {
  const { config: path, set, json, compileFor } = options;
  // The settings are also of use in a folder that lacks its secrets.
  if (options.settings) return void process.stdout.write(settingsText(path, set));
  let zones: readonly SwarmConfig[];
  try {
    zones = checkedZones(path, set).map((zone, index, all) =>
      withWarnings(zone, [
        // This throws if the file cannot work with the state on this machine.
        ...[checkStoredMembers(zone, storedStates(zone)) ?? []].flat(),
        ...simulatedAmongReal([zone]),
        ...sharedAcrossZones(zone, all.slice(0, index)),
      ]),
    );
    if (compileFor === undefined) for (const zone of zones) requireAcceptedByLock(zone);
  } catch (thrown) {
    const { withMissingSecrets } = await import('../keys/secret-files.ts');
    const error = withMissingSecrets(thrown, options);
    if (json && error instanceof ConfigError)
      printJson({ schemaVersion: 1, ok: false, file: path, problems: error.problems }, 2);
    throw error;
  }
  const logTexts = new Set<string>();
  const withForecast = async (zone: SwarmConfig): Promise<SwarmConfig> => {
    const forecast = await capacityWarnings(zone, (text) => logTexts.add(text));
    return withWarnings(zone, [...forecast, ...unmeasuredBatteryHints(zone)]);
  };
  if (compileFor === undefined) zones = await Promise.all(zones.map(withForecast));
  if (!json) for (const text of logTexts) process.stdout.write(`${text}\n\n`);
  const config = zones[0]!;
  if (compileFor !== undefined) {
    if (zones.length > 1)
      throw usageError('--compile-for requires a swarm file with a single zone');
    process.stdout.write(compiled(path, set, compileFor));
    await loadMember(config);
  } else if (zones.length > 1) {
    if (json)
      printJson(
        { schemaVersion: 1, ok: true, file: path, problems: [], zones: zones.map(document) },
        2,
      );
    else process.stdout.write(zonesSummary(zones));
  } else if (json) printJson(document(config), 2);
  else process.stdout.write(summary(config));
}

function withWarnings(zone: SwarmConfig, warnings: readonly string[]): SwarmConfig {
  return { ...zone, warnings: [...(zone.warnings ?? []), ...warnings] };
}

/**
 * A compiled configuration next to the swarm file lets a member start faster and in less memory.
 */
function compiled(path: string, set: readonly string[], at: string): string {
  const release = process.env.ROOST_RELEASE;
  if (release) return compileSwarm({ path, at, set, release });
  throw usageError(
    '--compile-for works only in an installed release, not in a source checkout; boards run it automatically during an update',
  );
}

/**
 * Warms V8's compile cache, if the board's guard enabled it, with the code that the next member
 * loads.
 */
async function loadMember({ links, telemetry }: SwarmConfig): Promise<void> {
  if (!process.env.NODE_COMPILE_CACHE) return;
  disableOptimizers();
  await import('../robot/action.ts');
  await Promise.all(links.map((link) => transportOf(link).load(link)));
  await loadIntegrations({ telemetry });
}

function document(config: SwarmConfig): object {
  const { roster, boards } = asListed(config);
  const links = config.links.map((link) => transportOf(link).toJson(link));
  return {
    schemaVersion: 1,
    ok: true,
    file: config.file,
    problems: [],
    swarm: config.swarm,
    zone: config.zone,
    robots: roster.robots.map(({ id, rank }) => ({ id, rank, board: boards.get(id) })),
    pads: roster.pads.map(({ id, ...entry }, pad) => {
      return { id, ...entry, quorum: smallestQuorum(roster, pad), board: boards.get(id) };
    }),
    ...(config.names && { names: Object.fromEntries(config.names) }),
    ...membersDocument(config),
    leaderQuorum: majority(roster.robots.length),
    timing: { profile: config.timingProfile, ...config.timing },
    leaveMs: config.leaveMs,
    recoveryMs: recoveryMs(config),
    radio: links[0],
    links,
    radioCapacity: radioCapacity(config) ?? undefined,
    telemetry: telemetryDocument(config),
    signedCommands: signedNames(config),
    broker: config.broker,
    notify: notifyTexts(config),
    warnings: warningsOf(config),
    charging: config.charging,
    queue: config.queue,
    key: config.key,
    state: config.state,
  };
}

function membersDocument(config: SwarmConfig): object {
  const kept = storedRoster(config);
  if (kept === null) return {};
  const { robots, ...rest } = kept;
  return { members: { ...rest, robots: robots.map(({ id, rank }) => ({ id, rank })) } };
}

function telemetryDocument({ telemetry }: SwarmConfig): object | null {
  if (telemetry === null) return null;
  const { urls, gateway, homeAssistant, vda5050 } = telemetry;
  const shown = urls.map(shownUrl);
  return {
    mqtt: shown[0],
    urls: shown,
    ...(gateway === null ? {} : { gateway }),
    ...(homeAssistant ? { homeAssistant } : {}),
    ...(vda5050 === null ? {} : { vda5050 }),
  };
}
