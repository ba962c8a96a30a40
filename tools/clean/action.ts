/** `roost clean`: clears the retained messages that former members left on the broker. */

import { loadZones, type SwarmConfig, shownPath } from '../../firmware/config/index.ts';
import { ADMINISTRATOR_USER, brokerCredentials, newProbeTopic } from '../../firmware/mqtt/index.ts';
import { availabilityTopic, telemetryUrls, vdaTopics } from '../../firmware/telemetry/index.ts';
import { plainLine } from '../../src/common/plain-text.ts';
import { listedPads, listedRobots, NAME_PATTERN } from '../../src/protocol/index.ts';
import { type CleanBroker, openCleanBroker } from '../broker/clean/broker.ts';
import {
  formerMembersIn,
  knownTopics,
  type Leftover,
  type Leftovers,
  leftoverFilters,
  leftoversOf,
  type RetainedMessage,
  usualTopics,
} from '../broker/clean/leftovers.ts';
import { testRetained } from '../broker/features.ts';
import { EXIT, ExitError, usageError } from '../cli/errors.ts';
import { printJson, say } from '../cli/say.ts';
import type { SwarmOptions } from '../cli/shared-options.ts';

interface CleanOptions extends SwarmOptions {
  /** Only lists what would be cleared. */
  readonly dryRun?: boolean;
  /** Also clears the topics of members in the swarm file. */
  readonly all?: boolean;
  /** Also clears the topics of members that are online. */
  readonly force?: boolean;
  /** Former members to look for by name. */
  readonly member?: readonly string[];
}

export async function run(options: CleanOptions): Promise<void> {
  const zones = loadZones(options.config, { set: options.set });
  const config = wholeSwarm(zones);
  const invalid = options.member?.find((id) => !NAME_PATTERN.test(id));
  if (invalid !== undefined)
    throw usageError(`--member ${plainLine(invalid)}: not a valid member ID`);
  if (zones.every(({ telemetry }) => telemetry === null)) {
    throw new ExitError(
      `${shownPath(config.file)} has no telemetry broker, so there is nothing to clean; ` +
        'to clean a broker that you used before, run: roost clean --set telemetry.mqtt=mqtt://HOST',
      EXIT.config,
    );
  }
  await using broker = await openCleanBroker({
    url: telemetryUrls(zones),
    credentials: brokerCredentials(config, ADMINISTRATOR_USER),
  });
  await clean(broker, config, options);
}

/** Merges the rosters of all zones, because topics name the member but not its zone. */
function wholeSwarm(zones: readonly SwarmConfig[]): SwarmConfig {
  const robots = zones.flatMap(({ roster }) => listedRobots(roster));
  const pads = zones.flatMap(({ roster }) => listedPads(roster));
  const [first = null] = zones.flatMap(({ telemetry }) => telemetry ?? []);
  const homeAssistant = zones.some(({ telemetry }) => telemetry?.homeAssistant);
  return {
    ...zones[0]!,
    roster: { robots, pads },
    telemetry: first && { ...first, homeAssistant },
  };
}

async function clean(
  broker: CleanBroker,
  config: SwarmConfig,
  options: CleanOptions,
): Promise<void> {
  const { dryRun = false, all = false, force = false, json = false } = options;
  const { found, refused, listing } = await findLeftovers(broker, config, options);
  const { online } = found;
  if (online.length > 0 && !dryRun && !force) throw refusal(online, all, config);
  const left = dryRun ? [] : await clear(broker, config, found.topics);
  const stuck = new Set(left);
  const topics = found.topics.filter(({ topic }) => !stuck.has(topic));
  const complete = listing === 'wildcard' && refused.length === 0 && left.length === 0;

  if (json) {
    const document = { schemaVersion: 1, swarm: config.swarm, dryRun, topics, online, complete };
    printJson(document, 2);
  } else {
    printTopics(topics, dryRun);
    if (online.length > 0 && dryRun) say(`currently online: ${online.map(plainLine).join(', ')}`);
    if (topics.length === 0 && complete)
      say(`nothing to clear for swarm ${config.swarm} on ${broker.shown}`);
  }
  if (listing === 'unverified' && topics.length === 0)
    say(
      `found nothing on ${broker.shown}, but a test message was not delivered either; check that this broker user has read access`,
    );
  if (listing === 'by-name')
    say(
      `${broker.shown} does not deliver retained messages to wildcard subscriptions, so only the members in the swarm file ` +
        "and in the monitor's last status were checked; to check other former members, run: roost clean --member ID",
    );
  const unchecked = `${broker.shown} denies this user read access to ${listed(refused)}, so those topics were not cleared; check the broker's access list`;
  const isRequired = refused.some((filter) => isInUse(filter, config));
  if (refused.length > 0 && (!isRequired || left.length > 0)) say(unchecked);
  if (left.length > 0)
    throw new ExitError(
      `cannot clear ${listed(left)} on ${broker.shown}; ` +
        `allow this user to publish to these topics${force ? ', or stop the client that publishes them' : ''}`,
      EXIT.unreachable,
    );
  if (isRequired) throw new ExitError(unchecked, EXIT.unreachable);
}

/** How the broker lets this user find retained messages. */
type Listing = 'wildcard' | 'by-name' | 'unverified';

interface Search {
  readonly found: Leftovers;
  /** The wildcard filters that the broker refused. */
  readonly refused: readonly string[];
  readonly listing: Listing;
}

/** Finds members with retained messages by wildcard, then reads their other topics by name. */
async function findLeftovers(
  broker: CleanBroker,
  config: SwarmConfig,
  { all = false, member: named = [] }: CleanOptions,
): Promise<Search> {
  const kept = new Map<string, RetainedMessage>();
  const read = async (filters: readonly string[]) => {
    const { messages, refused } = await broker.readRetained(filters);
    for (const message of messages) kept.set(message.topic, message);
    return refused;
  };
  // A refused name is no error: NATS 2.9 refuses any with a dot, and so has nothing there.
  const readByName = (topics: readonly string[]) => read(topics.filter((one) => !kept.has(one)));
  const leftovers = () => leftoversOf(config, [...kept.values()], { all });

  const refused = await read(leftoverFilters(config));
  const listing = kept.size > 0 ? 'wildcard' : await testListing(broker, config);
  const ids = [...named, ...leftovers().topics.map(({ member }) => member)];
  if (listing === 'by-name' || refused.length > 0) {
    await readByName(knownTopics(config, all));
    ids.push(...formerMembersIn(config, [...kept.values()]));
  }
  await readByName(usualTopics(config, ids));
  return { found: leftovers(), refused, listing };
}

/** A broker whose wildcards delivered nothing may still have retained messages. */
async function testListing(broker: CleanBroker, { swarm, roster }: SwarmConfig): Promise<Listing> {
  const some = listedRobots(roster).map(({ id }) =>
    availabilityTopic({ swarm, kind: 'robots', id }),
  );
  if ((await broker.readRetained(some)).messages.length > 0) return 'by-name';
  const support = await testRetained(broker.target, newProbeTopic(swarm, ADMINISTRATOR_USER));
  if (support === null) return 'unverified';
  return support.byName && !support.byWildcard ? 'by-name' : 'wildcard';
}

/** Returns the topics that the broker still has afterwards. */
async function clear(
  broker: CleanBroker,
  config: SwarmConfig,
  leftovers: readonly Leftover[],
): Promise<string[]> {
  const topics = leftovers.map(({ topic }) => topic);
  if (topics.length === 0) return [];
  for (const topic of topics) await broker.clear(topic);
  const { messages } = await broker.readRetained([...leftoverFilters(config), ...topics]);
  const kept = new Set(messages.map(({ topic }) => topic));
  return topics.filter((topic) => kept.has(topic));
}

/** Whether the swarm publishes below this filter. */
function isInUse(filter: string, { telemetry }: SwarmConfig): boolean {
  if (filter.startsWith('roost/')) return true;
  if (filter.startsWith('homeassistant/')) return telemetry?.homeAssistant === true;
  const version = telemetry?.vda5050;
  return version ? vdaTopics(version, '', '', '+').connection === filter : false;
}

/** The keys are the values of `why` in the JSON output. */
const WHY_TEXT: Readonly<Record<Leftover['why'], string>> = {
  'not in the swarm file': ' (not in the swarm file)',
  'not asked for': ' (not enabled in the swarm file)',
  all: '',
};

function printTopics(topics: readonly Leftover[], dryRun: boolean): void {
  const verb = dryRun ? 'would clear' : 'cleared';
  for (const { topic, why } of topics) {
    process.stdout.write(`${verb} ${plainLine(topic)}${WHY_TEXT[why]}\n`);
  }
}

/** A running member would appear offline until it next publishes its availability. */
function refusal(online: readonly string[], all: boolean, config: SwarmConfig): ExitError {
  const ids = online.map(plainLine).join(', ');
  const whose = all ? 'members' : `members that are not in ${shownPath(config.file)}`;
  return new ExitError(
    `nothing was cleared, because these ${whose} are online: ${ids}; stop them first` +
      `${all ? '' : ', use the latest swarm file'}, or use --force to clear their messages anyway`,
    EXIT.config,
  );
}

const MAX_LISTED = 5;

function listed(topics: readonly string[]): string {
  const more = topics.length > MAX_LISTED ? ` and ${topics.length - MAX_LISTED} more` : '';
  return `${topics.slice(0, MAX_LISTED).map(plainLine).join(', ')}${more}`;
}
