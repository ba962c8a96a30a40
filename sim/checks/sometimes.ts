/**
 * Counts rare states that a campaign must reach to be meaningful ("sometimes" assertions, as in
 * Antithesis and FoundationDB). They never fail a run: the campaign reports which were missed.
 */
import type { Message } from '../../src/protocol/index.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';
import { sumCounts } from '../world/counts.ts';
import type { DownReason } from '../world/failure.ts';
import type { Host } from '../world/host.ts';
import type { Observer } from '../world/observer.ts';
import type { Swarm } from '../world/swarm.ts';

/** The states and their descriptions. */
export const SOMETIMES = {
  'mint-beside-holder': 'a new token was issued while the holder of the old one was still running',
  'stale-refused': 'a pad refused an outdated fencing token',
  'quarantine-refused': 'a pad refused a robot during its quarantine after a restart',
  'occupied-refused': 'a pad refused a second robot while a lease was active',
  'contact-refused': 'a pad refused a robot because its contact sensor detected an object',
  'fault-refused': 'a pad with a fault refused a robot',
  'released-refused': 'a pad refused to renew a lease that an operator had released',
  'released-minted': 'a new token was issued after an operator released a pad',
  'no-charge-left': 'a robot left a pad because its battery was not charging',
  'gauge-lost-parked': 'a robot parked because its battery sensor failed',
  'lost-disk-refused': 'a pad that had lost its disk waited for a newer epoch',
  'thawed-holder-out': 'a frozen robot resumed after its lease had expired, and left immediately',
  'thawed-turned-away':
    'a frozen robot resumed, and was refused because its fencing token was outdated',
  'lost-disk-entered': 'a robot that had lost its disk was admitted to a pad again',
  'lost-disk-stays-out': 'a robot that had lost its disk abstained from an election',
  'lease-outlived': 'a robot was on a pad until its lease expired',
  'restart-frees-pad':
    'a robot restarted away from the pad, and its previous lease was released early',
  'renewed-after-mint': 'a robot renewed its lease after a newer token had been issued',
  'token-stuck': 'a robot reported that it could not hand over the token',
  'token-repeated': 'a TOKEN message was retransmitted',
  'mint-again': 'a leader issued a second token, in a new epoch',
  'split-vote': 'two robots claimed the same epoch',
  'take-over': 'a higher-ranked robot took over as leader',
  'wrong-suspicion': 'a member that was suspected of being offline turned out to be running',
  'replay-dropped': 'a replayed frame was detected and dropped',
  'forged-dropped': 'a corrupted frame was detected and dropped',
  'old-boot-dropped': "a frame from its sender's previous boot was detected and dropped",
  'died-on-pad': 'a robot broke down on a pad',
  'robot-empty': 'a battery ran empty',
  'controller-token': 'a pad controller issued a token as a last resort',
  'docked-lease-resumed': 'an acceptor restarted and restored a docked lease from its disk',
  'charge-resumed':
    'a robot left a pad because its lease was not renewed, and requested the pad again',
  'torn-state': 'a member started with a partially written state file',
} as const;

export type SometimesName = keyof typeof SOMETIMES;
export type SometimesCounts = Record<SometimesName, number>;

/** A robot's events within this time after a thaw are attributed to the thaw. */
const THAW_MS = 1000;

export class Sometimes implements Observer {
  private readonly counts = sumCounts(SOMETIMES, []);
  private readonly swarm: Swarm;
  /** By pad: the last holder of the token, and its incarnation. */
  private readonly holders: { readonly host: Host; readonly incarnation: number }[] = [];
  private readonly minters = new Map<Host, number>();
  private readonly claims = new Map<number, Host>();
  private leader: Host | null = null;
  private readonly tokens: string[] = [];
  private newestToken = 0;

  constructor(swarm: Swarm) {
    this.swarm = swarm;
  }

  onEvent(host: Host, event: TraceEvent): void {
    switch (event.event) {
      case 'mint':
        this.noteMint(host, event.pad);
        if (event.reason === 'last-resort') this.count('controller-token');
        if (event.reason === 'released') this.count('released-minted');
        this.newestToken = Math.max(this.newestToken, event.fence.epoch);
        this.holders[event.pad] = { host, incarnation: host.incarnation };
        break;
      case 'token': {
        const to = this.swarm.memberAt(event.to);
        if (to) this.holders[event.pad] = { host: to, incarnation: to.incarnation };
        break;
      }
      case 'refuse':
        this.noteRefusal(event.reason, event.robot);
        break;
      case 'enter':
        if (host.disk.lost) this.count('lost-disk-entered');
        break;
      case 'readmit':
        this.count('docked-lease-resumed');
        break;
      case 'renew':
        if (event.fence.epoch < this.newestToken) this.count('renewed-after-mint');
        break;
      case 'alarm':
        if (event.code === 'no-charge') this.count('no-charge-left');
        break;
      case 'body':
        if (event.phase === 'parked' && event.battery === null) this.count('gauge-lost-parked');
        break;
      case 'exit':
        if (event.reason === 'not-renewed') this.count('charge-resumed');
        if (event.reason !== 'lease-over') break;
        this.count(this.isThawed(host) ? 'thawed-holder-out' : 'lease-outlived');
        break;
      case 'release':
        if (event.reason === 'restarted') this.count('restart-frees-pad');
        break;
      case 'leader':
        if (event.leader === host.index) {
          if (this.leader && this.leader.index < host.index && this.leader.alive)
            this.count('take-over');
          this.leader = host;
        }
        break;
      case 'trust':
        this.count('wrong-suspicion');
        break;
      default:
    }
  }

  onSay(host: Host, message: Message): void {
    switch (message.kind) {
      case 'stuck':
        if (message.disk === 0) this.count('token-stuck');
        break;
      case 'token': {
        const name = `${message.fence.epoch}/${message.fence.counter}`;
        if (this.tokens[message.pad] === name) this.count('token-repeated');
        this.tokens[message.pad] = name;
        break;
      }
      case 'claim': {
        const other = this.claims.get(message.epoch);
        if (other && other !== host) this.count('split-vote');
        this.claims.set(message.epoch, host);
        if (this.claims.size > 64) this.claims.delete(this.claims.keys().next().value!);
        break;
      }
      case 'vote':
        if (this.swarm.robots.some((robot) => robot.alive && robot.disk.lost))
          this.count('lost-disk-stays-out');
        break;
      default:
    }
  }

  onStart(host: Host): void {
    if (host.startedTorn) this.count('torn-state');
  }

  onDown(_host: Host, reason: DownReason): void {
    if (reason === 'battery empty') this.count('robot-empty');
    if (reason === 'died') this.count('died-on-pad');
  }

  /** The counts so far, including dropped frames. */
  total(): SometimesCounts {
    const dropped = (reason: string): number =>
      this.swarm.hosts.reduce((sum, host) => sum + (host.dropped()[reason] ?? 0), 0);
    return {
      ...this.counts,
      'replay-dropped': dropped('replayed'),
      'forged-dropped': dropped('forged'),
      'old-boot-dropped': dropped('old-boot'),
    };
  }

  private count(name: SometimesName): void {
    this.counts[name] += 1;
  }

  private noteMint(host: Host, pad: number): void {
    const holder = this.holders[pad];
    const isRunning = holder?.host.alive && holder.host.incarnation === holder.incarnation;
    if (isRunning && holder.host !== host) this.count('mint-beside-holder');
    if (host.isRobot && this.minters.get(host) === host.incarnation) this.count('mint-again');
    this.minters.set(host, host.incarnation);
  }

  private noteRefusal(reason: string, robot: number): void {
    const host = this.swarm.memberAt(robot);
    if (reason === 'stale') {
      this.count('stale-refused');
      if (host && this.isThawed(host)) this.count('thawed-turned-away');
      return;
    }
    // Not all reasons are rare states that a campaign must visit.
    const name = `${reason}-refused`;
    if (Object.hasOwn(this.counts, name)) this.count(name as SometimesName);
  }

  private isThawed(host: Host): boolean {
    return host.thawedAtMs !== null && this.swarm.schedule.nowMs - host.thawedAtMs < THAW_MS;
  }
}
