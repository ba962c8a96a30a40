/**
 * Opens a member's telemetry with its extensions. Used by a member for itself, and by a gateway for
 * each proxied member.
 */

import type { MemberIndex } from '../../src/protocol/index.ts';
import type { Timeline } from '../../src/radio/timeline.ts';
import type { MemberStatus } from '../../src/roles/index.ts';
import type { FrameCounts } from '../../src/runtime/frame-counts.ts';
import type { KeyRing } from '../../src/wire/keyring.ts';
import type { ServiceFrame } from '../../src/wire/service-frames.ts';
import { systemRandom } from '../platform/random.ts';
import type { SharedChannel } from '../radio/transport.ts';
import { connectsToTelemetry, type SwarmConfig } from '../settings/swarm-config.ts';
import { chargeOrderOf } from './charge-order.ts';
import { CommandVerifier } from './command-verifier.ts';
import type { Commands } from './commands.ts';
import type { TelemetryExtension } from './extension.ts';
import { createTelemetry, type Telemetry, type TelemetryOptions } from './telemetry.ts';

/** What the extension.ts of an integration exports. */
export interface Integration {
  /** Returns null if the integration has nothing to do for this member. */
  createExtension(context: ExtensionContext): TelemetryExtension | null;
}

/** Its `onCommand` refuses an unsigned command that the swarm file requires to be signed. */
export interface ExtensionContext extends OpenTelemetryOptions {
  readonly config: SwarmConfig;
  readonly names: PublishedNames;
  /** False in the process of a member that reports to a gateway. */
  readonly hasConnection: boolean;
}

/** The member that this process runs. */
export interface LocalMember {
  readonly self: MemberIndex;
  readonly timeline: Timeline;
  readonly clock: { wallMs(): number; monoMs(): number };
  /** Null unless the radio is serial. */
  readonly serial: SharedChannel | null;
  readonly commands: Commands;
  /** Encodes a service frame. Returns null while the member may not send. */
  readonly seal: (serviceFrame: ServiceFrame) => Uint8Array | null;
  /** Returns the current state (`Role.describe`). */
  readonly describe: () => MemberStatus;
  readonly counts: () => FrameCounts;
  readonly onDrop: (reason: string, bytes: number) => void;
}

interface OpenTelemetryOptions extends TelemetryOptions {
  /** From `loadIntegrations`. Their extensions precede those in `extensions`. */
  readonly integrations: readonly Integration[];
  /** Absent for a proxied member. */
  readonly local?: LocalMember;
  /** The keys with which commands may be signed now. A gateway uses its own. */
  readonly ring: () => KeyRing;
  /** A monotonic clock. */
  readonly nowMs: () => number;
  /** That of the swarm, which can change at run time. */
  readonly timeZone?: (() => string | undefined) | undefined;
  /** The version of Roost, if known. */
  readonly version?: string | undefined;
  /** For a proxied member: how long the gateway waits for its next report. */
  readonly expiryMs?: number;
  /** Names that can change at run time. Defaults to those of the configuration. */
  readonly names?: PublishedNames;
}

export interface ExtendedTelemetry extends Telemetry {
  readonly hasConnection: boolean;
  /** The local member calls the hooks of its process and radio on these. */
  readonly extensions: readonly TelemetryExtension[];
}

export function openTelemetry(
  config: SwarmConfig,
  options: OpenTelemetryOptions,
): ExtendedTelemetry {
  const context = contextOf(config, options);
  const { hasConnection } = context;
  const extensions = [
    ...options.integrations.flatMap((integration) => integration.createExtension(context) ?? []),
    ...(options.extensions ?? []),
  ];
  const connection = hasConnection ? namedTelemetry({ ...context, extensions }) : null;
  for (const each of extensions) each.start?.();
  return {
    hasConnection,
    extensions,
    state(state, isAwaited) {
      connection?.state(state, isAwaited);
      for (const each of extensions) each.onState?.(state);
    },
    event: (event) => connection?.event(event),
    async close() {
      await Promise.all([connection, ...extensions].map((each) => each?.close?.()));
    },
  };
}

function contextOf(config: SwarmConfig, options: OpenTelemetryOptions): ExtensionContext {
  const { id, local, ring, nowMs, log, platform } = options;
  const verifier = new CommandVerifier({
    config,
    owner: options,
    ring,
    nowMs,
    random: platform?.random ?? systemRandom(),
    log,
    execute(command) {
      if (command.verb !== 'charge' || command.pad !== null) return options.onCommand(command);
      if (options.kind === 'pads' && (command.to ?? command.until))
        return { status: 'error', error: 'only the charge of a robot accepts to and until' };
      const clock = { wallMs: (platform?.wallMs ?? Date.now)(), timeZone: options.timeZone?.() };
      const charge = options.kind === 'pads' ? undefined : chargeOrderOf(command, clock);
      if (typeof charge === 'string') return { status: 'error', error: charge };
      return options.onCommand({ ...command, ...(charge && { charge }) });
    },
  });
  return {
    ...options,
    config,
    names: options.names ?? new PublishedNames(config.names),
    hasConnection: local === undefined || connectsToTelemetry(config, id),
    onCommand: (command) => verifier.run(command),
  };
}

/** Roost's own topics. The state follows the display name. */
function namedTelemetry(context: ExtensionContext): Telemetry {
  const { id, names } = context;
  const telemetry = createTelemetry(context);
  let newest: object | null = null;
  const state = (next: object, isAwaited?: boolean): void => {
    newest = next;
    telemetry.state({ ...next, name: names.get(id) }, isAwaited);
  };
  const stopWatching = names.watch(id, () => {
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

/** The display names that a member publishes: its own and, on a gateway, those of the others. */
export class PublishedNames {
  private names: ReadonlyMap<string, string>;
  private readonly watchers = new Map<() => void, string>();

  constructor(names: SwarmConfig['names']) {
    this.names = new Map(names);
  }

  get(id: string): string | undefined {
    return this.names.get(id);
  }

  /** Replaces all names. */
  set(names: SwarmConfig['names']): void {
    const before = this.names;
    this.names = new Map(names);
    for (const [onChange, id] of this.watchers) if (before.get(id) !== this.get(id)) onChange();
  }

  /** Returns a function that stops watching. */
  watch(id: string, onChange: () => void): () => void {
    this.watchers.set(onChange, id);
    return () => void this.watchers.delete(onChange);
  }
}
