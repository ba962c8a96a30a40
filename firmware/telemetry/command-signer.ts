/**
 * Sends a command with a signature if this machine has the key, and without one otherwise. Every
 * tool sends its commands through here (docs/reference/mqtt.md, "Signatures").
 */

import { randomBytes } from 'node:crypto';
import { existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { errorMessage } from '../../src/common/format.ts';
import { plainLine } from '../../src/common/plain-text.ts';
import { FLAG, fields, list, TEXT, WHOLE } from '../../src/common/shape.ts';
import { memberIds, memberOf, robotAt } from '../../src/protocol/index.ts';
import type { CommandSender, ReceivedReply } from '../../src/runtime/command-sender.ts';
import { CHALLENGE_PATTERN, NONCE_BYTES, signCommand } from '../../src/wire/command-signature.ts';
import { type KeyRing, mergeRings, type RingKey, sendingKey } from '../../src/wire/keyring.ts';
import { nodeCrypto } from '../platform/crypto.ts';
import { ADMINISTRATOR_ID, keptKeysName, keyPath, loadKeyFile } from '../settings/key.ts';
import { parseKeyFile } from '../settings/key-text.ts';
import { IDENTICAL_ID, memoryFolder } from '../settings/shared-id.ts';
import type { SwarmConfig } from '../settings/swarm-config.ts';
import { type Challenge, keyMismatchFix } from './command-verifier.ts';

/** Returns the zone's keys on this machine, or the reason why there are none. */
type RingReader = (config: SwarmConfig) => KeyRing | string;

/** The recipient may restart between its challenge and the command, and then issues another. */
const MAX_CHALLENGES = 2;
/** A running monitor must follow a rotation, but a shutdown sends thousands of commands at once. */
const REREAD_MS = 1000;
const CHALLENGE = fields({
  challenge: TEXT,
  zone: TEXT,
  visitor: FLAG,
  namespace: TEXT,
  keyIds: list(WHOLE),
  required: FLAG,
});

export function commandSigner(
  zones: readonly SwarmConfig[],
  warn: (text: string) => void,
  env: NodeJS.ProcessEnv = process.env,
): CommandSender {
  const zonesByMember = zonesOfMembers(zones);
  const ringOf = ringReader(env);
  let lastWarning: string | null = null;
  const warnOnce = (text: string): void => {
    if (text !== lastWarning) warn(text);
    lastWarning = text;
  };
  return async ({ recipient, topic, payload }, exchange) => {
    const listing = zonesByMember.get(recipient) ?? [];
    let ring = firstRing(listing.length > 0 ? listing : zones, ringOf);
    if (typeof ring === 'string') return withCause(await exchange(payload), ring);
    const nonce = randomBytes(NONCE_BYTES).toHex();
    const sendSigned = (key: RingKey, challenge: string) => {
      const content = { topic, fields: payload, challenge, nonce };
      return exchange({ ...payload, transaction: signCommand(nodeCrypto, key, content) });
    };
    // With the nonce as its transaction, a monitor can tell that this is the same command.
    const sendUnsigned = () => exchange({ ...payload, transaction: nonce });

    // The member answers this first attempt with a challenge.
    let reply = await sendSigned(sendingKey(ring), '');
    for (let round = 0; round < MAX_CHALLENGES; round += 1) {
      const offer = challengeIn(reply);
      if (offer === null) break;
      const config = zones.find(({ zone }) => zone === offer.zone);
      if (config) ring = ringOf(config);
      // Otherwise, a member that is at home in an unknown zone belongs to another swarm.
      else if (offer.visitor || !listing.some((zone) => isAtHome(zone, recipient)))
        ring = "the swarm file lacks the member's zone";
      if (typeof ring === 'string') return withCause(await sendUnsigned(), ring);
      const preferred = [sendingKey(ring), ...ring.keys.toReversed()];
      const shared = preferred.find(({ id }) => offer.keyIds.includes(id));
      // The key is the swarm's own, but one side has missed a rotation.
      if (!shared && !offer.required && offer.namespace === ring.namespace.toHex()) {
        const fix = keyMismatchFix(ring.sendingId, offer.keyIds);
        warnOnce(`sending the command to ${recipient} without a signature: ${fix}`);
        return sendUnsigned();
      }
      reply = await sendSigned(shared ?? sendingKey(ring), offer.challenge);
    }
    return reply;
  };
}

export function zonesOfMembers(zones: readonly SwarmConfig[]): Map<string, SwarmConfig[]> {
  const byMember = new Map<string, SwarmConfig[]>();
  for (const zone of zones)
    for (const id of memberIds(zone.roster)) byMember.getOrInsert(id, []).push(zone);
  return byMember;
}

function isAtHome({ roster }: SwarmConfig, id: string): boolean {
  return !robotAt(roster, memberOf(roster, id)!)?.visitor;
}

function firstRing(zones: readonly SwarmConfig[], ringOf: RingReader): KeyRing | string {
  let ring: KeyRing | string = 'the swarm file has no zone';
  for (const config of zones) {
    ring = ringOf(config);
    if (typeof ring !== 'string') break;
  }
  return ring;
}

export function ringReader(env: NodeJS.ProcessEnv): RingReader {
  const read = new Map<SwarmConfig, { readonly ring: KeyRing | string; readonly atMs: number }>();
  return (config) => {
    const known = read.get(config);
    if (known && performance.now() - known.atMs < REREAD_MS) return known.ring;
    const ring = readRing(config, env);
    read.set(config, { ring, atMs: performance.now() });
    return ring;
  };
}

function readRing(config: SwarmConfig, env: NodeJS.ProcessEnv): KeyRing | string {
  const { key, roster } = config;
  try {
    let id: string = ADMINISTRATOR_ID;
    if ('file' in key) {
      // With %id in the path, a member's machine has only that member's file.
      const owners = [ADMINISTRATOR_ID, IDENTICAL_ID, ...memberIds(roster)];
      id = owners.find((owner) => existsSync(keyPath(key.file, owner))) ?? id;
      const path = keyPath(key.file, id);
      // Reading a pipe could block, or take the key from the member that it is meant for.
      if (statSync(path, { throwIfNoEntry: false })?.isFile() === false)
        return `${path} is not a regular file`;
    }
    const { ring, member } = loadKeyFile(config, id, env);
    return member === null ? ring : withReceivedKeys(ring, config, member);
  } catch (error) {
    return errorMessage(error);
  }
}

/** A rotation leaves a member's key file unchanged, and stores the new key with its state. */
function withReceivedKeys(ring: KeyRing, config: SwarmConfig, member: string): KeyRing {
  const index = memberOf(config.roster, member);
  const folder = index === null ? config.state : memoryFolder(config, index);
  try {
    const kept = parseKeyFile(readFileSync(join(folder, keptKeysName(member)), 'latin1'));
    const merged = typeof kept === 'string' ? null : mergeRings(ring, kept.ring);
    return merged !== null && 'ring' in merged ? merged.ring : ring;
  } catch {
    return ring; // There has been no rotation, or the state belongs to another user.
  }
}

/** Any client can publish a reply, so its data is validated. */
function challengeIn(reply: ReceivedReply | null): Challenge | null {
  if (reply?.code !== 'stale-challenge' || !CHALLENGE.fits(reply.data)) return null;
  const offer = reply.data as Challenge;
  return CHALLENGE_PATTERN.test(offer.challenge) ? offer : null;
}

function withCause(reply: ReceivedReply | null, whyUnsigned: string): ReceivedReply | null {
  if (reply?.code !== 'signature-required') return reply;
  return {
    ...reply,
    error: `this command must be signed, but there is no key: ${plainLine(whyUnsigned)}`,
  };
}
