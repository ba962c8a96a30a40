/**
 * Checks the signature of every command that arrives from a broker, for one recipient.
 *
 * A signature includes a random challenge that exists only in this process's memory. A recorded
 * command is therefore useless after a restart, without any stored state or wall clock.
 */

import { allRobots } from '../../src/protocol/index.ts';
import type { OrderName } from '../../src/roles/member/orders.ts';
import type { Random } from '../../src/runtime/ports.ts';
import { isSignedWith, parseSignature } from '../../src/wire/command-signature.ts';
import { type KeyRing, keyOf } from '../../src/wire/keyring.ts';
import { nodeCrypto } from '../platform/crypto.ts';
import type { SignedName, SwarmConfig } from '../settings/swarm-config.ts';
import { type Command, type CommandOutcome, describeCommand, type RefusalCode } from './command.ts';
import { memberOrderOf } from './member-order.ts';
import { commandTopic, type TopicOwner } from './topics.ts';

/** The `data` of a `stale-challenge` refusal: what a sender needs to sign the command. */
export interface Challenge {
  readonly challenge: string;
  readonly zone: string;
  /** The recipient is only visiting this zone. */
  readonly visitor: boolean;
  /** Identifies the zone's keys across rotations, in hex. */
  readonly namespace: string;
  readonly keyIds: readonly number[];
  /** The same command would be refused without a signature. */
  readonly required: boolean;
}

interface VerifierOptions {
  readonly config: Pick<SwarmConfig, 'zone' | 'roster' | 'signedCommands'>;
  readonly owner: TopicOwner;
  /** The keys that this process accepts now. */
  readonly ring: () => KeyRing;
  /** A monotonic clock. */
  readonly nowMs: () => number;
  readonly random: Random;
  readonly log: { warn(message: string): void };
  /** Executes a command that has passed the check. */
  readonly execute: (command: Command) => CommandOutcome | Promise<CommandOutcome>;
}

interface IssuedChallenge {
  readonly text: string;
  readonly issuedAtMs: number;
  /** By nonce: the outcome of a command in progress, or null once it has been answered. */
  readonly used: Map<string, Promise<CommandOutcome> | null>;
}

/** Limits how long a broker can withhold a command. A challenge is handed out for half of it. */
export const CHALLENGE_LIFE_MS = 120_000;
/** Limits the memory for one challenge. It is handed out until half of this is used. */
export const MAX_USES = 512;

export class CommandVerifier {
  private readonly options: VerifierOptions;
  /** The current challenge, then the previous one, which senders may still be signing. */
  private issued: IssuedChallenge[] = [];

  constructor(options: VerifierOptions) {
    this.options = options;
  }

  /** Executes the command, or refuses it with a code. */
  run(command: Command): CommandOutcome | Promise<CommandOutcome> {
    const { config, owner, ring, execute } = this.options;
    const signature = parseSignature(command.transaction);
    if (signature === null)
      return mustBeSigned(config, command)
        ? this.refuse(command, 'signature-required', UNSIGNED)
        : execute(command);
    const { keyId, challenge, nonce } = signature;
    const issued = this.issued.find((one) => one.text === challenge && this.isValid(one));
    if (issued === undefined) {
      // An empty challenge is the normal first attempt, so it is not logged.
      const refusal =
        challenge === '' ? FIRST_ATTEMPT : this.refuse(command, 'stale-challenge', EXPIRED);
      return { ...refusal, data: this.challengeFor(command) };
    }
    const key = keyOf(ring(), keyId);
    if (key === null) return this.refuse(command, 'unknown-key', unknownKeyText(keyId, ring()));
    const content = { topic: commandTopic(owner, command.verb), fields: command, challenge, nonce };
    if (!isSignedWith(nodeCrypto, key, content, command.transaction!))
      return this.refuse(command, 'wrong-signature', WRONG);
    const earlier = this.issued.find(({ used }) => used.has(nonce));
    // A copy that arrives before the reply shares it, so that no refusal overtakes the result.
    if (earlier) return earlier.used.get(nonce) ?? this.refuse(command, 'replayed', REPLAYED);
    const outcome = (async () => execute(command))().finally(() => issued.used.set(nonce, null));
    issued.used.set(nonce, outcome);
    return outcome;
  }

  /** `share` is the part of the challenge's time and uses that counts. */
  private isValid({ issuedAtMs, used }: IssuedChallenge, share = 1): boolean {
    const ageMs = this.options.nowMs() - issuedAtMs;
    return ageMs < share * CHALLENGE_LIFE_MS && used.size < share * MAX_USES;
  }

  private challengeFor(command: Command): Challenge {
    const { config, owner, ring, nowMs, random } = this.options;
    if (this.issued.length === 0 || !this.isValid(this.issued[0]!, 0.5)) {
      const text = new Uint8Array(Uint32Array.of(random.uint32(), random.uint32()).buffer).toHex();
      this.issued = [{ text, issuedAtMs: nowMs(), used: new Map() }, ...this.issued.slice(0, 1)];
    }
    const { namespace, keys } = ring();
    return {
      challenge: this.issued[0]!.text,
      zone: config.zone,
      visitor: allRobots(config.roster).some(({ id, visitor }) => id === owner.id && visitor),
      namespace: namespace.toHex(),
      keyIds: keys.map(({ id }) => id),
      required: mustBeSigned(config, command),
    };
  }

  private refuse(command: Command, code: RefusalCode, error: string): CommandOutcome {
    const { log, owner } = this.options;
    log.warn(`command for ${owner.id}: ${describeCommand(command, error)} [${code}]`);
    return { status: 'error', code, error };
  }
}

const FIRST_ATTEMPT: CommandOutcome = {
  status: 'error',
  code: 'stale-challenge',
  error: 'the signature has no challenge; sign the command again with data.challenge',
};
const EXPIRED =
  'the signature has expired, or was made before the member restarted; sign and send the command again';
const REPLAYED = 'this signed command was already received; to repeat it, sign it again';
const UNSIGNED =
  "this command requires a signature, because it is a repair or signedCommands names it; send it from a folder that has the swarm's key";
const WRONG =
  "the signature does not match the member's key; send the command from the folder that has this swarm's key, and give any other swarm on this broker a different name";

/** Either side may have missed a rotation. */
export function keyMismatchFix(senderKeyId: number, memberKeyIds: readonly number[]): string {
  return senderKeyId > Math.max(...memberKeyIds)
    ? 'the member has missed a key rotation, so run roost rotate --again'
    : "the sender's key is out of date, so use the key file that roost rotate last updated";
}

function unknownKeyText(keyId: number, { keys, sendingId }: KeyRing): string {
  const fix = keyMismatchFix(
    keyId,
    keys.map(({ id }) => id),
  );
  return `the command is signed with key ${keyId}, but the member has key ${sendingId}; unless the key belongs to another swarm with the same name, ${fix}`;
}

/** Commands that do all that another one does, and would otherwise bypass its protection. */
const INCLUDED: Partial<Record<OrderName, readonly OrderName[]>> = {
  disable: ['hold', 'park'],
  enable: ['resume'],
};

/** A repair needs no vote, so it alone could split the robots that guard a pad into two groups. */
export function mustBeSigned(
  { signedCommands = [] }: { readonly signedCommands?: readonly SignedName[] | undefined },
  { verb, change = '' }: { readonly verb: OrderName; readonly change?: string },
): boolean {
  const isNamed = [verb, ...(INCLUDED[verb] ?? [])].some((name) => signedCommands.includes(name));
  return isNamed || memberOrderOf(change)?.repairs !== undefined;
}
