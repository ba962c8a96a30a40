/**
 * S6: a pad's controller supplies power only under a live lease, and not beyond its end. A
 * controller that knows its pad to be unsafe supplies none and admits no robot. The exception is an
 * operator's command to wake a robot with an empty battery.
 *
 * The check watches the commands, because the relay obeys them even after the process has died.
 */
import { type PadCommand, type PadReport, type Verb, WAKE_MS } from '../../src/roles/index.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';
import type { Host } from '../world/host.ts';
import { Check } from './check.ts';

/** What the current incarnation of a controller knows and has commanded. */
interface Known {
  leased: boolean;
  /** On the controller's clock: until when an operator has allowed power without a lease. */
  wakeUntilMs: number;
  fault: string | null;
  /** By the controller's own clock; null while power is off. */
  untilMs: number | null;
}

/** Tolerance for rounding in sums of leases and times. */
const ROUNDING_MS = 1e-3;

export class PowerUnderLease extends Check {
  readonly guarantee = 'S6';
  private readonly known = new Map<Host, Known>();

  onPadReport(host: Host, { fault }: PadReport): void {
    this.of(host).fault = fault;
    this.checkAfterStep(
      host,
      'kept supplying power after reporting a fault',
      (known) => known.fault !== null,
    );
  }

  onCommand(host: Host, verb: Verb): void {
    if (verb === 'charge' && !host.isRobot) this.of(host).wakeUntilMs = host.localMs() + WAKE_MS;
  }

  onEvent(host: Host, event: TraceEvent): void {
    if (host.isRobot) return;
    const known = this.of(host);
    if (event.event === 'readmit') known.leased = true;
    if (event.event === 'admit') {
      known.leased = true;
      const robot = this.swarm.memberAt(event.robot)?.name;
      if (known.fault !== null)
        this.fail(`${host.name} admitted ${robot} despite a fault: ${known.fault}`);
    }
    if (event.event !== 'release') return;
    known.leased = false;
    const beyondMs = (known.untilMs ?? 0) - host.localMs();
    if (event.reason === 'lease-over' && beyondMs > ROUNDING_MS)
      this.fail(
        `${host.name} supplied power for ${beyondMs.toFixed(0)} ms after the lease expired`,
      );
    this.checkAfterStep(
      host,
      'kept supplying power after the lease ended',
      ({ leased }) => !leased,
    );
  }

  onPadCommand(host: Host, command: PadCommand): void {
    const known = this.of(host);
    known.untilMs = command.on ? command.untilMs : null;
    if (!command.on) return;
    const leaseMs = this.swarm.options.timing.leaseMs;
    const isWoken = command.untilMs <= known.wakeUntilMs + ROUNDING_MS;
    if (!known.leased && !isWoken) this.fail(`${host.name} supplied power without a lease`);
    else if (known.fault !== null)
      this.fail(`${host.name} supplied power despite a fault: ${known.fault}`);
    else if (command.untilMs > host.localMs() + leaseMs + ROUNDING_MS)
      this.fail(`${host.name} switched the power on for longer than one lease`);
  }

  onDown(host: Host): void {
    this.known.delete(host);
  }

  /** Checks a condition after the current step, whose outputs all happen at one instant. */
  private checkAfterStep(host: Host, what: string, isViolated: (known: Known) => boolean): void {
    const known = this.of(host);
    this.swarm.schedule.after(0, () => {
      if (this.known.get(host) !== known || known.untilMs === null || !isViolated(known)) return;
      this.fail(`${host.name} ${what}`);
    });
  }

  private of(host: Host): Known {
    const fresh: Known = { leased: false, wakeUntilMs: 0, fault: null, untilMs: null };
    return this.known.getOrInsert(host, fresh);
  }
}
