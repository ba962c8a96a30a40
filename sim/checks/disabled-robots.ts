/**
 * S9: once a robot has confirmed `disable`, it does not move until it receives `enable`, even after
 * a restart. The check follows both the commands and the body's true motion.
 */
import type { BodyCommand, Verb } from '../../src/roles/index.ts';
import { robotBodyOf } from '../world/body.ts';
import type { Host } from '../world/host.ts';
import { Check } from './check.ts';

interface Watch {
  /** A robot forgets the command with its disk. */
  readonly lostDisks: number;
  /** The body's working time at its first report at rest; null until then. */
  workedMs: number | null;
}

export class DisabledRobots extends Check {
  readonly guarantee = 'S9';
  /** The robots whose last command of the two was `disable`. */
  private readonly asked = new Set<Host>();
  private readonly watches = new Map<Host, Watch>();
  /** A simulated program is told to work in the instant before its role starts and stops it. */
  private readonly down = new Set<Host>();
  /** The bodies that a defect has kept from hearing their last `stop`. */
  private readonly deaf = new Set<Host>();

  onCommand(host: Host, verb: Verb): void {
    if (verb === 'disable') this.asked.add(host);
    if (verb !== 'enable') return;
    this.asked.delete(host);
    this.watches.delete(host);
  }

  onConfirmed(host: Host, verb: Verb): void {
    if (verb === 'disable' && this.asked.has(host) && robotBodyOf(host))
      this.watches.set(host, { lostDisks: host.lostDisks, workedMs: null });
  }

  onDown(host: Host): void {
    this.down.add(host);
  }

  onStart(host: Host): void {
    this.down.delete(host);
    const watch = this.watchOf(host);
    if (watch) watch.workedMs = null;
  }

  onDrive(host: Host, command: BodyCommand): void {
    if (command.do === 'stop')
      this.deaf[robotBodyOf(host)?.defects.ignoresStop ? 'add' : 'delete'](host);
    const watch = this.watchOf(host);
    if (!watch) return;
    watch.workedMs = null;
    if (command.do !== 'stop') this.blame(host, `was commanded to ${command.do}`);
    else if ('makeWay' in command) this.blame(host, 'was commanded to make way');
  }

  /** A working body keeps reporting its level, so no timer is needed. */
  onReport(host: Host): void {
    const watch = this.watchOf(host);
    if (!watch) return;
    const { workedMs, isOutOfControl } = robotBodyOf(host)!;
    if (this.deaf.has(host) || isOutOfControl || !host.awake) watch.workedMs = null;
    else if (workedMs > (watch.workedMs ?? workedMs)) this.blame(host, 'has worked');
    else watch.workedMs = workedMs;
  }

  /** People carry robots away, and a body is out of control if they put it on a pad. */
  onMove(host: Host): void {
    if (!this.watchOf(host) || this.deaf.has(host)) return;
    const { dockState, isOutOfControl } = robotBodyOf(host)!;
    const isUnsensed = host.program?.isLost || host.program?.hasNoSensor;
    if (isOutOfControl && isUnsensed && dockState !== 'docked') {
      this.swarm.countException('drives-unaware');
      this.deaf.add(host);
    }
    if (dockState !== 'away' && !isOutOfControl) this.blame(host, `has moved, and is ${dockState}`);
  }

  private watchOf(host: Host): Watch | undefined {
    const watch = this.watches.get(host);
    return watch?.lostDisks === host.lostDisks && !this.down.has(host) ? watch : undefined;
  }

  private blame({ name }: Host, what: string): void {
    this.fail(`${name} ${what}, although it was disabled`);
  }
}
