/**
 * The doctor's test of a UDP link. Members never answer an unauthenticated datagram, and the doctor
 * must not speak as a member. So it resolves the names, probes each port with an empty datagram,
 * which a host rejects if nothing listens, and listens for the heartbeats of the others.
 */

import { createSocket } from 'node:dgram';
import { existsSync, readdirSync, readlinkSync } from 'node:fs';
import { hostname, networkInterfaces } from 'node:os';
import { membersOnBoard, type SwarmConfig } from '../../firmware/config/index.ts';
import { swarmCommand } from '../../firmware/index.ts';
import {
  bindProblem,
  isLoopbackHost,
  type LookUpHosts,
  literalIp,
  lookUpHosts,
  loopbackToListenOn,
  memberAddresses,
  openUdpSockets,
  portText,
  type UdpAddress,
  unicastTransport,
} from '../../firmware/radio/index.ts';
import { formatSeconds } from '../../src/common/format.ts';
import { memberCount, memberId } from '../../src/protocol/index.ts';
import { textOf } from './board/files.ts';
import type { MemberProcess } from './machine.ts';
import { codecOf } from './radio-echo.ts';
import { failed, ok, type Row, warn } from './row.ts';

/** An absent `.local` name fails after 5 s. */
const LOOKUP_MS = 6000;
/** Long enough for a host in Wi-Fi power saving to reject a datagram. */
const PROBE_MS = 700;
/** Members send a heartbeat every 2 s, or every 250 ms per member. Two may be lost. */
const MIN_LISTEN_MS = 6000;
const LISTEN_MS_PER_MEMBER = 750;
const MAX_LISTEN_MS = 20_000;

interface UdpTest {
  /** The member on this machine, if it is known. */
  readonly id: string | null;
  /** The member's process on this machine, or null. */
  processOf(id: string): Promise<MemberProcess | null>;
  /** Warn if a running member keeps the doctor from listening. */
  readonly mustListen?: boolean;
  /** The members run on flashed boards, and none runs here. */
  readonly isBystander?: boolean;
  /** Tests replace the resolver. */
  readonly lookUp?: LookUpHosts;
}

interface Member extends UdpAddress {
  readonly id: string;
  readonly ip: string | null;
}

/** One part of the row. With a fix, it is a warning. */
interface Finding {
  readonly text: string;
  readonly fix?: string;
}

/** Throws ConfigError if the member's key is unreadable. */
export async function udpRow(config: SwarmConfig, test: UdpTest): Promise<Row> {
  const transport = unicastTransport(config)!;
  const members = await resolve(memberAddresses(config), test.lookUp ?? lookUpHosts);
  const self = members.find(({ id, ip }) => id === test.id && !(test.isBystander && isRemote(ip)));
  const loopbackOf = (member: Member) =>
    loopbackToListenOn({
      ...member,
      peerIps: members.filter((other) => other !== member).map(({ ip }) => ip),
      hostname: hostname(),
    });
  // A member with a loopback address can run only here.
  const onBoard = self ? membersOnBoard(config, self.id) : [];
  const local = members.filter(({ id, host }) => onBoard.includes(id) || isLoopbackHost(host));
  const free: Member[] = [];
  const running: Member[] = [];
  for (const member of local) {
    const code = await transport.unicast!.bindError(loopbackOf(member), member.port);
    if (code === null) free.push(member);
    else if (code === 'EADDRINUSE' && isHeldBy(await test.processOf(member.id), member.port))
      running.push(member);
    else
      return failed(
        'radio',
        `${portText(transport, loopbackOf(member), member.port)} ${bindProblem(code)}, so ${member.id} cannot listen`,
        `stop the program that uses the port, or give ${member.id} another port (1024 or higher) in radio.udp`,
      );
  }
  const remote = members.filter((member) => !local.includes(member));
  const probes = await Promise.all(remote.map(probe));
  const byResult = Object.groupBy(remote, (_, index) => probes[index]!);
  const { unresolved, 'no-route': unrouted, closed, quiet } = byResult;
  const findings: Finding[] = [];
  if (free.length > 0) findings.push({ text: `the port is free for ${listed(free)}` });
  if (running.length > 0) findings.push({ text: `running and listening: ${listed(running)}` });
  if (unresolved)
    findings.push({
      text: `cannot resolve ${listed(unresolved, 'host')}`,
      fix: 'turn those boards on, and check their hostnames (.local names require avahi-daemon)',
    });
  if (unrouted)
    findings.push({
      text: `no route to ${listed(unrouted)}`,
      fix: "check this machine's network, and the addresses in radio.udp",
    });
  if (closed)
    findings.push({
      text: `the host is up, but the port is closed for ${listed(closed)}`,
      fix: `${test.isBystander ? 'flash' : 'start'} ${listed(closed)}, or open the port in the firewall`,
    });
  if (quiet)
    findings.push({ text: `address resolved and probe not rejected for ${listed(quiet)}` });
  const senders = [...running, ...(quiet ?? [])].filter((member) => member !== self);
  if (self !== undefined && free.includes(self) && senders.length > 0)
    findings.push(await listen(config, self, loopbackOf(self), members.length));
  else if (remote.length > 0 || running.length > 0)
    findings.push(untested(self, running, local, test));
  const detail = `UDP: ${findings.map(({ text }) => text).join('; ')}`;
  const fixes = findings.flatMap(({ fix }) => fix ?? []);
  return fixes.length === 0 ? ok('radio', detail) : warn('radio', detail, fixes.join('; '));
}

function isRemote(ip: string | null): boolean {
  if (ip === null || isLoopbackHost(ip)) return false;
  return !Object.values(networkInterfaces())
    .flat()
    .some((own) => own?.address === ip.split('%')[0]);
}

/**
 * A member keeps running while another program has its port, so this compares their sockets. If
 * /proc does not show them, a running member is assumed to have the port.
 */
function isHeldBy(member: MemberProcess | null, port: number): boolean {
  if (member === null) return false;
  const suffix = `:${port.toString(16).toUpperCase().padStart(4, '0')}`;
  try {
    const sockets = ['udp', 'udp6']
      .flatMap((table) => textOf('/', `proc/${member.pid}/net/${table}`)?.split('\n') ?? [])
      .map((row) => row.trim().split(/ +/))
      .filter(([, address]) => address?.endsWith(suffix))
      .map((fields) => `socket:[${fields[9]}]`);
    const folder = `/proc/${member.pid}/fd`;
    const files = readdirSync(folder).map((fd) => `${folder}/${fd}`);
    return files.some((file) => existsSync(file) && sockets.includes(readlinkSync(file)));
  } catch {
    return true;
  }
}

async function resolve(addresses: Map<string, UdpAddress>, lookUp: LookUpHosts): Promise<Member[]> {
  const hosts = [...addresses.values()].map(({ host }) => host);
  const names = new Set(hosts.filter((host) => literalIp(host) === null));
  const ips = new Map<string, string | undefined>();
  if (names.size > 0) {
    const done = Promise.withResolvers<void>();
    const timeout = setTimeout(done.resolve, LOOKUP_MS);
    const cancel = lookUp([...names], (name, [ip]) => {
      ips.set(name, ip);
      if (names.isSubsetOf(ips)) done.resolve();
    });
    await done.promise;
    clearTimeout(timeout);
    cancel();
  }
  return [...addresses].map(([id, { host, port }]) => {
    return { id, host, port, ip: literalIp(host) ?? ips.get(host) ?? null };
  });
}

/** `quiet` means that the member listens, or that its host is off, or that a firewall drops. */
type Probe = 'unresolved' | 'no-route' | 'closed' | 'quiet';

function probe({ ip, port }: Member): Promise<Probe> {
  if (ip === null) return Promise.resolve('unresolved');
  const socket = createSocket(ip.includes(':') ? 'udp6' : 'udp4');
  const result = Promise.withResolvers<Probe>();
  const onError = (error?: NodeJS.ErrnoException | null) => {
    if (error) result.resolve(error.code === 'ECONNREFUSED' ? 'closed' : 'no-route');
  };
  const timeout = setTimeout(result.resolve, PROBE_MS, 'quiet');
  socket.on('error', onError);
  // Only a connected socket learns that a datagram was rejected.
  socket.on('connect', () => socket.send(new Uint8Array(), onError));
  socket.connect(port, ip);
  return result.promise.finally(() => {
    clearTimeout(timeout);
    socket.close();
  });
}

/** Names a few members, and counts the rest. */
function listed(members: readonly Member[], key: 'id' | 'host' = 'id'): string {
  const names = members.map((member) => member[key]);
  return names.length > 6
    ? `${names.slice(0, 4).join(', ')} and ${names.length - 4} more`
    : names.join(', ');
}

/** Says why the doctor could not listen for the other members. */
function untested(
  self: Member | undefined,
  running: readonly Member[],
  local: readonly Member[],
  { mustListen, isBystander }: UdpTest,
): Finding {
  if (local.length === 0 && isBystander)
    return { text: 'traffic between the boards was not tested, but the monitor shows their links' };
  if (local.length === 0)
    return {
      text: 'the local port and incoming traffic were not tested',
      fix: "run this command on a member's machine with --as ID",
    };
  const text = 'incoming traffic was not tested, because';
  if (self !== undefined && !running.includes(self))
    return { text: `${text} no other member is running` };
  const id = (self ?? running[0])?.id ?? 'ID';
  const fix = `check the links with ${swarmCommand('top')}, or stop ${id} and repeat this command with --as ${id}`;
  return { text: `${text} the port is in use`, ...(mustListen && { fix }) };
}

async function listen(
  config: SwarmConfig,
  { id, port }: Member,
  loopback: string | null,
  members: number,
): Promise<Finding> {
  const { roster } = config;
  const codec = codecOf(config, id);
  const forMs = Math.min(MAX_LISTEN_MS, Math.max(MIN_LISTEN_MS, members * LISTEN_MS_PER_MEMBER));
  const heard = Promise.withResolvers<string | null>();
  let rejected = 0;
  const sockets = await openUdpSockets({
    loopback,
    port,
    onError() {},
    onDatagram(datagram) {
      if (datagram.length === 0) return;
      const frame = codec.open(new Uint8Array(datagram));
      if (typeof frame === 'string') rejected += 1;
      else if (frame.source < memberCount(roster)) heard.resolve(memberId(roster, frame.source));
    },
  }).catch(() => null);
  if (sockets === null)
    return { text: `incoming traffic was not tested, because ${id} has just started` };
  const timeout = setTimeout(heard.resolve, forMs, null);
  const sender = await heard.promise;
  clearTimeout(timeout);
  await sockets.close();
  if (sender !== null) return { text: `received a frame from ${sender}` };
  if (rejected > 0)
    return {
      text: "received datagrams, but none with this swarm's key",
      fix: 'compare the key, swarm name and zone with the other members',
    };
  return {
    text: `received no frames in ${formatSeconds(forMs, 0)}`,
    fix: `start another member, allow UDP port ${port} in the firewall, and turn off client isolation in the access point`,
  };
}
