/**
 * The durable records that a member keeps of its peers. They let it tell a peer whose disk was lost
 * or restored from a backup that the peer has lost promises (S5).
 *
 * A new disk counts as the member's first once a majority of the other members has no other disk on
 * record. Every voter was recorded by such a majority, and any two majorities intersect. A lost
 * disk is therefore detected unless its witnesses lost their disks too.
 */

import type { Context } from './context.ts';
import type { PeerRecord } from './durable.ts';
import type { Hello, WelcomeAnswer } from './message.ts';
import { hasController } from './pad-guards.ts';
import { isMember, type MemberIndex, majority, padOf, type Roster } from './roster.ts';

/** The highest boot number that fits in a frame. */
export const MAX_BOOT = 0xffff;

/**
 * Peers ignore a member whose nonce lacks this mark (docs/inside/wire.md). No process has boot 0, so
 * no nonce looks like a lease report.
 */
export function markedNonce(boot: number, random: number): number {
  return (boot ^ 0xc1ea) * 2 ** 16 + (random % 2 ** 16);
}

export function isMarkedNonce(boot: number, nonce: number): boolean {
  return nonce === markedNonce(boot, nonce);
}

const UNKNOWN_PEER: PeerRecord = { boot: 0, disk: 0, bootDisk: 0, otherBoot: 0 };

/** Records a peer's boot number and, if the frame was a HELLO, its disk number and nonce. */
export function recordPeer(
  context: Context,
  peer: MemberIndex,
  boot: number,
  hello: Hello | null,
): void {
  const { peers } = context.durable;
  const known = peers[peer] ?? UNKNOWN_PEER;
  let record = { ...known, boot: Math.max(boot, known.boot) };
  if (hello) {
    const { disk, nonce } = hello;
    record.disk ||= disk;
    if (boot > known.boot && disk !== known.bootDisk)
      record = { ...record, bootDisk: disk, otherBoot: known.boot };
    // Another frame of this boot arrived before its HELLO, so the boot's disk was still unknown.
    else if (boot === known.boot && known.bootDisk === 0) record = { ...record, bootDisk: disk };
    else if (boot === known.boot && known.hello?.boot !== boot && disk !== known.bootDisk)
      record = { ...record, bootDisk: disk, otherBoot: known.boot };
    if (boot === record.boot && disk === record.bootDisk && known.hello?.boot !== boot)
      record.hello = { boot, nonce };
  }
  const same =
    record.boot === known.boot &&
    record.disk === known.disk &&
    record.bootDisk === known.bootDisk &&
    record.hello === known.hello;
  if (same) return;
  context.boots[peer] = record.boot;
  context.persist({ peers: { ...peers, [peer]: record } }, record.disk !== known.disk);
}

/** Builds the answer to a HELLO, which must already have been recorded. */
export function answerTo(
  { durable }: Context,
  to: MemberIndex,
  boot: number,
  { nonce, disk }: Hello,
): WelcomeAnswer {
  const known = durable.peers[to] ?? UNKNOWN_PEER;
  // A disk knows all its boots, and each boot has one nonce. Anything else is a new disk or a copy.
  const isReused = known.hello?.boot === boot && known.hello.nonce !== nonce;
  const isBehind = known.boot > boot || isReused;
  // For a reused boot, report a higher one. The sender's own boot number would prove nothing,
  // because its first HELLO may simply have been missed.
  const latest = isReused ? Math.min(MAX_BOOT, known.boot + 1) : known.boot;
  return {
    to,
    nonce,
    boot: known.bootDisk === disk && !isBehind ? known.otherBoot : latest,
    otherDisk: known.disk !== disk || isBehind,
  };
}

/**
 * Only the original members are witnesses, so every form of the swarm file gives the same quorum.
 * The roster itself records the disks of later robots.
 */
export function isWitness({ config }: Context, member: MemberIndex): boolean {
  const { robots, pads } = config.roster;
  return member < robots.length + pads.filter(({ addedAt }) => addedAt === undefined).length;
}

function witnessingPads({ pads }: Roster): number {
  return pads.filter((pad) => hasController(pad) && pad.addedAt === undefined).length;
}

/** How many witnesses must have no other disk on record before a new disk becomes a full member. */
export function witnessQuorum(context: Context): number {
  const { roster, self } = context.config;
  const others = roster.robots.length + witnessingPads(roster) - (isWitness(context, self) ? 1 : 0);
  return others > 0 ? majority(others) : 0;
}

/** Whether enough of the original members remain in the roster to form a witness quorum. */
export function hasWitnesses(context: Context): boolean {
  const { config, roster, self } = context;
  const robots = config.roster.robots.filter(
    (_, robot) => robot !== self && isMember(roster, robot),
  );
  const isWitnessingPad = padOf(roster, self) !== null && isWitness(context, self);
  const pads = roster.pads.filter(({ out }) => !out);
  const others = robots.length + witnessingPads({ ...roster, pads }) - (isWitnessingPad ? 1 : 0);
  return others >= witnessQuorum(context);
}
