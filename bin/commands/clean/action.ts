/** `roost clean`: clears the retained messages that former members left on the broker. */

import type { SwarmConfig } from '../../../firmware/config/index.ts';
import { loadZones, shownPath } from '../../../firmware/config/index.ts';
import { ADMINISTRATOR_USER, brokerCredentials } from '../../../firmware/mqtt/index.ts';
import { telemetryUrls } from '../../../firmware/telemetry/index.ts';
import { allRobots } from '../../../src/protocol/index.ts';
import { plainLine } from '../../../src/runtime/plain-text.ts';
import { type CleanBroker, openCleanBroker } from '../../../tools/broker/clean/broker.ts';
import {
  type Leftover,
  type Leftovers,
  leftoverFilters,
  leftoversOf,
  usualTopics,
} from '../../../tools/broker/clean/leftovers.ts';
import { EXIT, ExitError } from '../../errors.ts';
import { say } from '../../terminal/say.ts';

interface CleanOptions {
  readonly config: string;
  readonly set: readonly string[];
  /** Only lists what would be cleared. */
  readonly dryRun?: boolean;
  /** Also clears the topics of members in the swarm file. */
  readonly all?: boolean;
  /** Also clears the topics of members that are online. */
  readonly force?: boolean;
  readonly json?: boolean;
}

export async function run(options: CleanOptions): Promise<void> {
  const zones = loadZones(options.config, { set: options.set });
  const config = wholeSwarm(zones);
  if (zones.every(({ telemetry }) => telemetry === null)) {
    throw new ExitError(
      `${shownPath(config.file)} names no broker for telemetry, so there is nothing to clean; ` +
        'if there was one, name it: roost clean --set telemetry.mqtt=mqtt://HOST',
      EXIT.config,
    );
  }
  const broker = await openCleanBroker({
    url: telemetryUrls(zones),
    credentials: brokerCredentials(config, ADMINISTRATOR_USER),
  });
  try {
    await clean(broker, config, options);
  } finally {
    broker.close();
  }
}

/** Merges the rosters of all zones, because topics name the member but not its zone. */
function wholeSwarm(zones: readonly SwarmConfig[]): SwarmConfig {
  const robots = zones.flatMap(({ roster }) => allRobots(roster));
  const pads = zones.flatMap(({ roster }) => roster.pads);
  return { ...zones[0]!, roster: { robots, pads } };
}

async function clean(
  broker: CleanBroker,
  config: SwarmConfig,
  { dryRun = false, all = false, force = false, json = false }: CleanOptions,
): Promise<void> {
  const found = await findLeftovers(broker, config, all);
  const { topics, online } = found;
  if (online.length > 0 && !dryRun && !force) throw refusal(online, all, config);
  if (!dryRun && topics.length > 0) {
    for (const { topic } of topics) await broker.clear(topic);
    const cleared = new Set(topics.map(({ topic }) => topic));
    const left = (await findLeftovers(broker, config, all)).topics.filter(({ topic }) =>
      cleared.has(topic),
    );
    if (left.length > 0) throw notClearedError(left, broker, force);
  }
  printResult(topics, online, { dryRun, json, config, broker });
}

/** Finds members with retained messages by wildcard, then reads their other topics by name. */
async function findLeftovers(
  broker: CleanBroker,
  config: SwarmConfig,
  all: boolean,
): Promise<Leftovers> {
  const kept = await broker.readRetained(leftoverFilters(config));
  const usual = usualTopics(config, leftoversOf(config, kept, all));
  const seen = new Set(kept.map(({ topic }) => topic));
  // The wildcards cover these topics too, so a refusal is no error. NATS 2.9 refuses any with a dot.
  const byName = usual.length === 0 ? [] : await broker.readRetained(usual, { mayRefuse: true });
  return leftoversOf(config, [...kept, ...byName.filter(({ topic }) => !seen.has(topic))], all);
}

function printResult(
  topics: readonly Leftover[],
  online: readonly string[],
  how: { dryRun: boolean; json: boolean; config: SwarmConfig; broker: CleanBroker },
): void {
  const { dryRun, json, config, broker } = how;
  if (json) {
    const document = { schemaVersion: 1, swarm: config.swarm, dryRun, topics, online };
    process.stdout.write(`${JSON.stringify(document, null, 2)}\n`);
    return;
  }
  const verb = dryRun ? 'would clear' : 'cleared';
  for (const { topic, why } of topics) {
    process.stdout.write(`${verb} ${plainLine(topic)}${why === 'all' ? '' : ` (${why})`}\n`);
  }
  if (online.length > 0 && dryRun) say(`online now: ${online.map(plainLine).join(', ')}`);
  if (topics.length > 0) return;
  say(`${broker.shown} has nothing of ${config.swarm} that is to be cleared`);
}

/** A running member would appear offline until it next publishes its availability. */
function refusal(online: readonly string[], all: boolean, config: SwarmConfig): ExitError {
  const ids = online.map(plainLine).join(', ');
  const whose = all ? 'members' : `members that are not in ${shownPath(config.file)}`;
  return new ExitError(
    `nothing was cleared, since these ${whose} are online: ${ids}; stop them first` +
      `${all ? '' : ', or use the newest swarm file'}, or clear them all the same: --force`,
    EXIT.config,
  );
}

function notClearedError(
  left: readonly Leftover[],
  broker: CleanBroker,
  force: boolean,
): ExitError {
  const topics = left.map(({ topic }) => plainLine(topic)).slice(0, MAX_LISTED);
  const more = left.length > topics.length ? ` and ${left.length - topics.length} more` : '';
  return new ExitError(
    `${broker.shown} still has ${topics.join(', ')}${more}; ` +
      `give this user the right to write there${force ? ', or stop who publishes them' : ''}`,
    EXIT.unreachable,
  );
}

const MAX_LISTED = 5;
