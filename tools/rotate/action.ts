/** `roost rotate` and `roost revoke`: distributes a new key to a running swarm over its radio. */

import {
  findMember,
  resolveMemberId,
  type SwarmConfig,
  shownPath,
} from '../../firmware/config/index.ts';
import {
  controllerOf,
  hasController,
  type MemberIndex,
  majority,
  memberId,
  type Roster,
} from '../../src/protocol/index.ts';
import { newestKey } from '../../src/wire/keyring.ts';
import { EXIT, ExitError, usageError } from '../cli/errors.ts';
import { printJson, say, warn } from '../cli/say.ts';
import type { SwarmOptions } from '../cli/shared-options.ts';
import {
  type Administrator,
  isUnfinished,
  openAdministrator,
  requirePerMemberKeys,
  stillRevoked,
  withKeyFileLock,
  withNextKey,
  withReadmitted,
} from '../keys/administrator.ts';
import { idsOf, keyRecipients, type RotationEnd, rotate } from '../keys/rotation.ts';
import { openZoneRadio } from '../keys/zone-radio.ts';
import { loadRunningSwarm } from '../members/ask-swarm.ts';

interface RotateOptions extends SwarmOptions {
  /** With `roost revoke`: the members that do not get the new key. */
  readonly ids?: readonly string[];
  readonly master?: string;
  /** Members not to wait for. */
  readonly without?: readonly string[];
  /** Milliseconds to wait for answers before continuing without the missing members. */
  readonly patience?: number;
  /** Milliseconds for which the old key is still accepted after the switch. */
  readonly overlap?: number;
  /** Distributes the current key again. */
  readonly again?: boolean;
}

type Switch = Extract<RotationEnd, { how: 'done' }>;

const OVERLAP_BEATS = 10;
/** TLS and MQTT take five round trips, possibly after an unreachable address. */
const LINK_TIMEOUT_MS = 20_000;
const MIN_TIMEOUT_MS = 120_000;
/** Every member is asked at least this often before it counts as unreachable. */
const MIN_ROUNDS = 4;

export async function run(options: RotateOptions): Promise<void> {
  const { ids: revoke = [] } = options;
  const idOf = (typed: string): string => resolveMemberId(options.config, typed, options.set);
  const selection = { set: options.set, member: revoke[0] && idOf(revoke[0]) };
  const config = await loadRunningSwarm(options.config, selection, say);
  requirePerMemberKeys(config, [0]);
  const revoked = revoke.map((id) => findMember(config, idOf(id)));
  const notAwaited = new Set((options.without ?? []).map((id) => findMember(config, idOf(id))));
  const administrator = openAdministrator(config, options.master ?? null);
  await withKeyFileLock(administrator, async () => {
    await planNextKey(administrator, config, revoked, options);
    const end = await distribute(administrator, config, notAwaited, options);
    report(end, administrator, options);
  });
  if (config.hub !== undefined && revoke.length > 0)
    say(
      `to revoke the broker account too, delete ${revoke.join(', ')} from the swarm file, and run: roost flash --all`,
    );
}

/**
 * Rotates the key after the lines of `removed` were deleted, so that they do not receive it. Their
 * key-encryption keys change too, because a later member may have the same ID.
 */
export async function rotateWithout(
  removed: readonly string[],
  options: RotateOptions,
): Promise<void> {
  const config = await loadRunningSwarm(options.config, { set: options.set }, say);
  requirePerMemberKeys(config, [0]);
  const notAwaited = new Set((options.without ?? []).map((id) => findMember(config, id)));
  const administrator = openAdministrator(config, null);
  await withKeyFileLock(administrator, async () => {
    await administrator.save(removed.reduce(withReadmitted, administrator.file));
    await planNextKey(administrator, config, [], options);
    const end = await distribute(administrator, config, notAwaited, options);
    if (end.missing.length > 0)
      warn(`the new key did not reach ${idsOf(config.roster, end.missing)}; flash each of them`);
    say('the swarm has a new key; update your backup of this folder');
  });
}

/** Rejects with an ExitError unless the swarm has switched to the key. */
async function distribute(
  administrator: Administrator,
  config: SwarmConfig,
  notAwaited: ReadonlySet<MemberIndex>,
  options: RotateOptions,
): Promise<Switch> {
  reportRevoked(administrator);
  const stepMs = 2 * config.timing.slotMs;
  const members = keyRecipients(administrator).length;
  const usualMs = Math.max(MIN_TIMEOUT_MS, MIN_ROUNDS * members * stepMs);
  const end = await rotate({
    administrator,
    swarm: config.swarm,
    zone: config.zone,
    openRadio: (listener) => openZoneRadio(config, listener, say),
    stepMs,
    linkTimeoutMs: Math.min(LINK_TIMEOUT_MS, options.patience ?? LINK_TIMEOUT_MS),
    timeoutMs: options.patience ?? usualMs,
    goOn: options.patience !== undefined,
    notAwaited,
    onProgress: say,
  });
  if (end.how !== 'done') throw refusalOf(end, config.roster);
  return end;
}

/** Saves the next key in the administrator's file before any member receives it. */
async function planNextKey(
  administrator: Administrator,
  config: SwarmConfig,
  revoke: readonly MemberIndex[],
  options: RotateOptions,
): Promise<void> {
  const { file, roster } = administrator;
  const before = newestKey(file.ring);
  if (options.again) return say(`distributing key ${before.id} again`);
  const still = stillRevoked(file, roster);
  if (revoke.length > 0) {
    refuseRepeated(revoke, still, administrator);
    warnOfTooFew([...still, ...revoke], roster);
  }
  const revoked = [...new Set([...still, ...revoke])].sort((a, b) => a - b);
  const overlapMs = options.overlap ?? OVERLAP_BEATS * config.timing.beatMs;
  const next = withNextKey(file, revoked, Math.round(overlapMs));
  if (next === file) return say(`resuming the unfinished rotation to key ${before.id}`);
  if (isUnfinished(file.ring)) say(`skipping the unfinished rotation to key ${before.id}`);
  await administrator.save(next);
  say(`generated key ${before.id + 1} and saved it to ${shownPath(administrator.path)}`);
}

/** A revocation persists even if its rotation was interrupted, so show it in case of a mistake. */
function reportRevoked({ file, roster }: Administrator): void {
  const ids = idsOf(roster, newestKey(file.ring).revoked);
  if (ids !== '')
    say(`this key excludes ${ids}; to readmit a revoked member, run: roost join ID --readmit`);
}

/** An unfinished revocation may be resumed, but a finished one is not repeated. */
function refuseRepeated(
  revoke: readonly MemberIndex[],
  still: readonly MemberIndex[],
  { file, roster }: Administrator,
): void {
  if (isUnfinished(file.ring) || !revoke.every((member) => still.includes(member))) return;
  throw usageError(
    `already revoked: ${idsOf(roster, revoke)}; to send the current key to members that missed it, run: roost rotate --again`,
  );
}

function warnOfTooFew(revoked: readonly MemberIndex[], roster: Roster): void {
  const pads = roster.pads.filter(
    (entry, pad) => hasController(entry) && revoked.includes(controllerOf(roster, pad)),
  );
  if (pads.length > 0)
    warn(
      `robots cannot charge at ${pads.map(({ id }) => id).join(', ')} while the pad controller is revoked`,
    );
  const count = roster.robots.length;
  const left = roster.robots.filter((_, robot) => !revoked.includes(robot)).length;
  if (left >= majority(count)) return;
  warn(
    `this leaves ${left} of ${count} robots, too few to elect a leader, so charging will stop the next time a token is lost. ` +
      'Create a new swarm from the remaining robots',
  );
}

function report(end: Switch, { roster }: Administrator, options: RotateOptions): void {
  const ids = (members: readonly MemberIndex[]) =>
    members.map((member) => memberId(roster, member));
  const { keyId } = end;
  const [switched, unconfirmed, missing] = [end.switched, end.unconfirmed, end.missing].map(ids);
  if (options.json) {
    const document = { schemaVersion: 1, key: keyId, switched, unconfirmed, missing };
    printJson(document, 2);
  } else
    process.stdout.write(
      `key ${keyId} is in use by: ${switched!.join(', ') || 'no members yet'}\n`,
    );
  if (unconfirmed!.length > 0)
    say(
      `switch not confirmed by ${unconfirmed!.join(', ')}; a member that has the key switches when it hears another member use it`,
    );
  if (missing!.length > 0)
    say(
      `the key did not reach ${missing!.join(', ')}; once all members are online, run: roost rotate --again`,
    );
}

function refusalOf(end: Exclude<RotationEnd, Switch>, roster: Roster): ExitError {
  const same = 'the old key is still in use';
  switch (end.how) {
    case 'silent': {
      const names = idsOf(roster, end.silent);
      const hint =
        'start the missing members (each needs a key from roost join to respond), ' +
        `or continue without them (--without ${names.replaceAll(', ', ',')}, or --patience 30s)`;
      return new ExitError(`no response from ${names}, so ${same}; ${hint}`, EXIT.timeout);
    }
    case 'too-few':
      return new ExitError(
        `only ${end.having} of ${roster.robots.length} robots responded, too few to elect a leader, so ${same}; ` +
          `start ${idsOf(roster, end.silent)}`,
        EXIT.timeout,
      );
    case 'refused':
      return new ExitError(
        `key ${end.newest} on ${idsOf(roster, end.by)} does not match the administrator's key file, so ${same}; ` +
          'restore the latest copy of that file, or install new member keys with roost join',
        EXIT.config,
      );
    case 'no-radio':
      return new ExitError(`cannot open the radio: ${end.reason}`, EXIT.unreachable);
  }
}
