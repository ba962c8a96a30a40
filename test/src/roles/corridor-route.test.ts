/** When a robot asks for the corridors on its way, when its body may go, and what it gives back. */
import { describe, expect, it } from 'vitest';
import type { MemberInput, PadIndex, Roster } from '../../../src/protocol/index.ts';
import type { BodyCommand, DockState } from '../../../src/roles/body.ts';
import { CorridorRoute } from '../../../src/roles/robot/corridor-route.ts';
import type { Notice } from '../../../src/roles/robot/protocol-port.ts';

const ROSTER: Roster = {
  robots: [{ id: 'r1', rank: 1 }],
  pads: [
    { id: 'p1', guard: 'controller', through: ['w2', 'w1'] },
    { id: 'p2', guard: 'controller', through: ['w2'] },
    { id: 'p3', guard: 'controller' },
    // Not in the order of their names.
    { id: 'w2', guard: 'robots', corridor: true },
    { id: 'w1', guard: 'robots', corridor: true },
  ],
};
const [W2, W1] = [3, 4];

class Walk {
  place: DockState = 'away';
  private log: string[] = [];
  private readonly route = new CorridorRoute(ROSTER, { filtered: this });

  /** Like the protocol, confirms each `leave` immediately. */
  private submit(inputs: Iterable<MemberInput>): void {
    for (const input of inputs) {
      const { pad } = input as { pad: PadIndex };
      this.log.push(`${input.type} ${ROSTER.pads[pad]!.id}`);
      if (input.type === 'leave') this.route.note({ do: 'exited', pad, reason: 'done' });
    }
  }

  /** Returns what the route has asked of the protocol and the body. */
  private step(act: () => void): string[] {
    act();
    this.submit(this.route.settle());
    const deferred = this.route.takeDeferred();
    if (deferred) this.log.push(`drive ${deferred.do}`);
    return this.log.splice(0);
  }

  private note = (notice: Notice) =>
    this.step(() => this.route.note(notice) && this.log.push('turn round'));
  command = (command: BodyCommand) =>
    this.step(() => this.route.admit(command) && this.log.push(`drive ${command.do}`));
  approach = (pad: PadIndex) => this.command({ do: 'approach', pad });
  leave = () => this.command({ do: 'leave' });
  enter = (pad: PadIndex) => this.note({ do: 'entered', pad, untilMs: 9000 });
  mustLeave = (pad: PadIndex) => this.note({ do: 'must-leave', pad, byMs: 9000 });
  exit = (pad: PadIndex) => this.note({ do: 'exited', pad, reason: 'lease-over' });
  be = (place: DockState) =>
    this.step(() => {
      this.place = place;
    });
  end = () => this.step(() => this.submit(this.route.end()));

  /** On p1, with nothing but the pad. */
  static docked(): Walk {
    const walk = new Walk();
    walk.approach(0);
    walk.enter(W1);
    walk.enter(W2);
    walk.be('approaching');
    walk.be('docked');
    return walk;
  }
}

describe('the way to a pad', () => {
  it('is free if no corridor leads to the pad', () => {
    expect(new Walk().approach(2)).toEqual(['drive approach']);
  });

  it('acquires its corridors one at a time, in name order', () => {
    const walk = new Walk();
    expect(walk.approach(0)).toEqual(['want w1']);
    expect(walk.enter(W1)).toEqual(['want w2']);
    expect(walk.enter(W2)).toEqual(['drive approach']);
    expect(walk.be('approaching')).toEqual([]);
    expect(walk.be('docked')).toEqual(['leave w1', 'leave w2']);
  });

  it('needs its corridors again when the robot leaves', () => {
    const walk = Walk.docked();
    expect(walk.leave()).toEqual(['want w1']);
    walk.enter(W1);
    expect(walk.enter(W2)).toEqual(['drive leave']);
    expect(walk.be('leaving')).toEqual([]);
    expect(walk.be('away')).toEqual(['leave w1', 'leave w2']);
  });

  it('is kept for a retry after a missed docking, and released if there is no retry', () => {
    const walk = new Walk();
    walk.approach(1);
    walk.enter(W2);
    walk.be('approaching');
    walk.place = 'away';
    expect(walk.approach(1)).toEqual(['drive approach']);
    walk.be('approaching');
    expect(walk.be('away')).toEqual(['leave w2']);
  });

  it('is no longer requested when the robot gives up', () => {
    const walk = new Walk();
    walk.approach(0);
    walk.enter(W1);
    expect(walk.command({ do: 'work' })).toEqual(['drive work', 'leave w1', 'cancel w2']);
  });
});

describe('a lease that is not renewed', () => {
  it('makes an approaching robot turn back', () => {
    const walk = new Walk();
    walk.approach(1);
    walk.enter(W2);
    expect(walk.mustLeave(W2)).toEqual(['turn round']);
    walk.be('approaching');
    expect(walk.leave()).toEqual(['drive leave']);
  });

  it('does not turn back a robot that was frozen past the expiry, as it may have docked', () => {
    const walk = new Walk();
    walk.approach(1);
    walk.enter(W2);
    walk.be('approaching');
    walk.exit(W2);
    expect(walk.leave()).toEqual([]);
    expect(walk.be('docked')).toEqual(['vacated w2']);
    expect(walk.enter(W2)).toEqual(['drive leave']);
  });

  it('makes a waiting robot release that and all later corridors, and request again', () => {
    const walk = new Walk();
    walk.approach(0);
    walk.enter(W1);
    expect(walk.mustLeave(W1)).toEqual(['leave w1', 'cancel w2', 'want w1']);
  });

  it('is requested again if it expires on the way, and released only once the robot is out', () => {
    const walk = Walk.docked();
    walk.leave();
    walk.enter(W1);
    walk.enter(W2);
    walk.be('leaving');
    // It waits for nobody, so it may keep the other one.
    expect(walk.exit(W1)).toEqual(['want w1']);
    expect(walk.be('away')).toEqual(['vacated w1', 'leave w2', 'cancel w1']);
  });
});

describe('a robot that has restarted', () => {
  it('acquires all corridors, because it does not know which pad it is on', () => {
    const walk = new Walk();
    walk.place = 'docked';
    expect(walk.leave()).toEqual(['want w1']);
    expect(walk.enter(W1)).toEqual(['want w2']);
    expect(walk.enter(W2)).toEqual(['drive leave']);
  });

  it('drives out immediately if it is in a corridor', () => {
    const walk = new Walk();
    walk.place = 'approaching';
    expect(walk.leave()).toEqual(['drive leave', 'want w1']);
  });
});

describe('a robot that shuts down', () => {
  it('releases its corridors, cancels its requests, and makes no new ones', () => {
    const walk = Walk.docked();
    walk.leave();
    walk.enter(W1);
    expect(walk.end()).toEqual(['leave w1', 'cancel w2']);
    expect(walk.leave()).toEqual([]);
  });

  it('keeps the corridor that it is still in', () => {
    const walk = new Walk();
    walk.approach(1);
    walk.enter(W2);
    walk.be('approaching');
    expect(walk.end()).toEqual([]);
  });
});
