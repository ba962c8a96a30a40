/**
 * Opens all telemetry that the swarm file configures: Roost's own topics, Home Assistant discovery
 * and the VDA 5050 feed. Used by a member for itself, and by a gateway for each proxied member.
 */

import type { OrderName } from '../../src/roles/index.ts';
import { FLEET_MANAGER } from '../../src/runtime/logbook-text.ts';
import type { KeyRing } from '../../src/wire/keyring.ts';
import type { SwarmConfig } from '../config/swarm-config.ts';
import { fractionsOf, systemRandom } from '../platform/random.ts';
import { type Command, type CommandOutcome, replyOf } from './command.ts';
import { CommandVerifier } from './command-verifier.ts';
import { homeAssistantAnnouncer } from './home-assistant/announcer.ts';
import { type Discovery, discoveryOf } from './home-assistant/discovery.ts';
import { NumberingPublisher, type NumberingSource } from './numbering-report.ts';
import { PublishedNames } from './published-names.ts';
import {
  createTelemetry,
  type Telemetry,
  type TelemetryExtension,
  type TelemetryOptions,
} from './telemetry.ts';
import { commandTopic } from './topics.ts';
import { createVdaFeed } from './vda5050/feed.ts';

interface OpenTelemetryOptions extends Omit<TelemetryOptions, 'companions'> {
  /** The keys with which commands may be signed now. A gateway uses its own. */
  readonly ring: () => KeyRing;
  /** A monotonic clock. */
  readonly nowMs: () => number;
  /** The version of Roost, if known. */
  readonly version?: string;
  /** For a proxied member: how long the gateway waits for its next report. */
  readonly expiryMs?: number;
  /** Names that can change at run time. Defaults to those of the configuration. */
  readonly names?: PublishedNames;
  /** Absent for a proxied member. */
  readonly numbering?: NumberingSource | undefined;
  /** Listens for firmware updates (firmware/update). */
  readonly updates?: TelemetryExtension | undefined;
  /** Answers requests for the program's output. */
  readonly output?: TelemetryExtension | undefined;
}

type Publish = Parameters<TelemetryExtension['onUp']>[0];

export function openTelemetry(config: SwarmConfig, given: OpenTelemetryOptions): Telemetry {
  const verifier = new CommandVerifier({
    config,
    owner: given,
    ring: given.ring,
    nowMs: given.nowMs,
    random: given.platform?.random ?? systemRandom(),
    log: given.log,
    execute: given.onCommand,
  });
  // VDA 5050 actions take the same path, as commands without a signature.
  const options = { ...given, onCommand: (command: Command) => verifier.run(command) };
  const replies = new FleetReplies(options);
  const own = namedTelemetry(config, options, replies);
  const version = config.telemetry?.vda5050 ?? null;
  // VDA 5050 covers only vehicles, so pads have no feed.
  if (version === null || options.kind !== 'robots') return own;
  const sender = { pad: null, reason: null, by: FLEET_MANAGER, transaction: null };
  const feed = createVdaFeed({
    ...options,
    version,
    serialTemplate: config.telemetry?.vda5050SerialNumber,
    async onCommand(verb) {
      const outcome = await options.onCommand({ ...sender, verb });
      replies.send(verb, outcome);
      return outcome;
    },
    wallMs: options.platform?.wallMs ?? Date.now,
  });
  return together([own, feed]);
}

/** Repeats the result of a VDA 5050 action on the reply topic, because monitors cannot read the feed. */
class FleetReplies implements TelemetryExtension {
  readonly topics = [];
  private readonly owner: OpenTelemetryOptions;
  private publish: Publish | null = null;

  constructor(owner: OpenTelemetryOptions) {
    this.owner = owner;
  }

  send(verb: OrderName, outcome: CommandOutcome): void {
    const reply = JSON.stringify(replyOf(outcome, FLEET_MANAGER));
    this.publish?.(`${commandTopic(this.owner, verb)}/reply`, reply, false);
  }

  onUp(publish: Publish): void {
    this.publish = publish;
  }

  onMessage(): void {}

  close(): void {
    this.publish = null;
  }
}

function together(all: readonly Telemetry[]): Telemetry {
  return {
    state(state) {
      for (const each of all) each.state(state);
    },
    event(event) {
      for (const each of all) each.event(event);
    },
    async close() {
      await Promise.all(all.map((each) => each.close()));
    },
  };
}

/** Roost's own topics and Home Assistant discovery, which both follow the display name. */
function namedTelemetry(
  config: SwarmConfig,
  options: OpenTelemetryOptions,
  replies: FleetReplies,
): Telemetry {
  const { id, version = null, platform, expiryMs, updates, output } = options;
  const { names = new PublishedNames(config.names) } = options;
  const { gateway = null, homeAssistant = false } = config.telemetry ?? {};
  const via = gateway === id ? null : gateway;
  const discovery = (): Discovery =>
    discoveryOf({ member: options, name: names.get(id), via, version, expiryMs });
  const announcer = homeAssistant
    ? homeAssistantAnnouncer({
        discovery: discovery(),
        random: fractionsOf(platform?.random ?? systemRandom()),
        timers: platform?.timers,
      })
    : undefined;
  const numbering =
    options.numbering &&
    new NumberingPublisher({ ...options, zone: config.zone }, options.numbering);
  const companions = [announcer, updates, output, replies, numbering].filter(
    (one) => one !== undefined,
  );
  const telemetry = createTelemetry({ ...options, companions });
  let newest: object | null = null;
  const state = (next: object): void => {
    newest = next;
    numbering?.refresh();
    telemetry.state({ ...next, name: names.get(id) });
  };
  const stopWatching = names.watch(id, () => {
    announcer?.update(discovery());
    if (newest !== null) state(newest);
  });
  return {
    state,
    event: telemetry.event,
    close() {
      stopWatching();
      return telemetry.close();
    },
  };
}
