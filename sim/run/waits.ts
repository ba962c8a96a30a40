/**
 * The simulator's only definition of a wait: from a robot's first request until its turn, or until
 * it stops asking. It shares no code with the monitor, so that each can check the other.
 */
import type { Phase } from '../../src/roles/index.ts';
import type { TraceEvent, TraceRecord } from '../../src/runtime/trace.ts';

/** A robot's event, from a running swarm or from a trace. `down` is the end of its process. */
export interface WaitEvent {
  readonly event: TraceRecord['event'];
  readonly atMs: number;
  readonly pad?: string | number;
  readonly phase?: TraceRecord['phase'];
}

interface Wait<Robot, Event extends WaitEvent> {
  readonly robot: Robot;
  readonly fromMs: number;
  readonly toMs: number;
  /** The first request for each pad. A robot may change queues, or be in two. */
  readonly requests: readonly Event[];
  /** Null if the robot got no turn. */
  readonly admission: Event | null;
}

const ENDING_EVENTS: ReadonlySet<string> = new Set<TraceEvent['event'] | 'down'>([
  'enter',
  'stop',
  'down',
]);
/** A withdrawal has no event, so only these phases show it. */
const ENDING_PHASES: ReadonlySet<string> = new Set<Phase>(['working', 'parked', 'fault']);

export class WaitTracker<Robot, Event extends WaitEvent = WaitEvent> {
  private readonly requests = new Map<Robot, readonly Event[]>();
  private readonly ended: Wait<Robot, Event>[] = [];

  note(robot: Robot, event: Event): void {
    if (event.event === 'request') {
      const requests = this.requests.get(robot) ?? this.reopen(robot, event.atMs);
      const isRepeated = requests.some(({ pad }) => pad === event.pad);
      this.requests.set(robot, isRepeated ? requests : [...requests, event]);
    } else if (this.requests.has(robot) && endsWait(event)) {
      this.ended.push(this.waitOf(robot, event.atMs, event.event === 'enter' ? event : null));
      this.requests.delete(robot);
    }
  }

  /** A robot that changes queues may report `working` in between, within the same step. */
  private reopen(robot: Robot, atMs: number): readonly Event[] {
    const last = this.ended.at(-1);
    if (last?.robot !== robot || last.toMs !== atMs || last.admission) return [];
    this.ended.pop();
    return last.requests;
  }

  /** All waits, in order of their ends. Open ones last until `endMs`. */
  until(endMs: number): readonly Wait<Robot, Event>[] {
    const open = [...this.requests.keys()].map((robot) => this.waitOf(robot, endMs, null));
    return [...this.ended, ...open];
  }

  private waitOf(robot: Robot, toMs: number, admission: Event | null): Wait<Robot, Event> {
    const requests = this.requests.get(robot)!;
    return { robot, fromMs: requests[0]!.atMs, toMs, requests, admission };
  }
}

function endsWait({ event, phase }: WaitEvent): boolean {
  return event === 'body' ? ENDING_PHASES.has(phase ?? '') : ENDING_EVENTS.has(event);
}
