/** The motion of a robot as transcripts: what goes in, and which way the motors turn, where it is and what it says. */

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  FAULT_REST_MS,
  FLICKER_MS,
  LONGEST_FAULT_REST_MS,
  MAX_NUDGES,
  Motion,
  SET_DOWN_MS,
} from '../../../hardware/robot/motion.ts';
import type { BodyCommand } from '../../../src/roles/body.ts';
import { commandTo } from '../../contracts/body.ts';

const LIMITS = { approachMs: 15_000, leaveMs: 800, clearMs: 200, limitAmps: 2 };

class Stage {
  readonly motion = new Motion(LIMITS);
  nowMs = 1000;

  static up(closed = false): Stage {
    const stage = new Stage();
    stage.motion.boardUp(closed);
    return stage;
  }

  do(what: BodyCommand['do']): string {
    this.motion.command(commandTo(what), this.nowMs);
    return this.state;
  }

  resume(): string {
    this.motion.command({ do: 'stop', resume: true }, this.nowMs);
    return this.state;
  }

  moved(): string {
    this.motion.command({ do: 'stop', moved: true }, this.nowMs);
    return this.state;
  }

  contact(closed: boolean): string {
    this.motion.contact(closed, this.nowMs);
    return this.state;
  }

  amps(amps: number): string {
    this.motion.amps(amps, this.nowMs);
    return this.state;
  }

  /** Lets time pass; ticks come when they are asked for. */
  pass(ms: number): string {
    const endMs = this.nowMs + ms;
    for (let ticks = 0; ticks < 100; ticks += 1) {
      const nextMs = this.motion.nextMs();
      if (nextMs === null || nextMs > endMs) break;
      this.nowMs = Math.max(this.nowMs, nextMs);
      this.motion.tick(this.nowMs);
    }
    this.nowMs = endMs;
    return this.state;
  }

  /** Driven on it, as a role does it. */
  static docked(): Stage {
    const stage = Stage.up();
    stage.do('approach');
    stage.pass(3000);
    stage.contact(true);
    return stage;
  }

  get state(): string {
    const { place, drive, fault } = this.motion;
    return `${place}, motors ${drive}${fault === null ? '' : `, fault: ${fault}`}`;
  }
}

describe('the place of a robot at startup', () => {
  it('is assumed to be docked until the board is up, since it may be on a pad', () => {
    const stage = new Stage();
    expect(stage.state).toBe('docked, motors off');
    stage.motion.boardDown('no board');
    expect(stage.state).toBe('docked, motors off, fault: no board');
  });

  it('is read from the contact', () => {
    expect(Stage.up(false).state).toBe('away, motors off');
    expect(Stage.up(true).state).toBe('docked, motors off');
  });

  it('may be halfway to the pad, so only the first leave reverses briefly', () => {
    const stage = Stage.up(false);
    expect(stage.do('leave')).toBe('leaving, motors backward');
    expect(stage.do('work')).toBe('leaving, motors backward');
    expect(stage.pass(60_000)).toBe('away, motors off');
    expect(stage.do('leave')).toBe('away, motors off');
  });

  it('is still away when it is stopped during that first leave', () => {
    const stage = Stage.up(false);
    stage.do('leave');
    expect(stage.do('stop')).toBe('away, motors off');
  });

  it('takes no command before the contact is known', () => {
    const stage = new Stage();
    expect(stage.do('leave')).toBe('docked, motors off');
    expect(stage.do('approach')).toBe('docked, motors off');
    expect(stage.motion.nextMs()).toBeNull();
  });

  it('follows the contact when the stopped robot is moved by hand', () => {
    const stage = Stage.up();
    expect(stage.contact(true)).toBe('docked, motors off');
    expect(stage.contact(false)).toBe('away, motors off');
  });
});

describe('an approach', () => {
  it('drives forward until the contact closes', () => {
    const stage = Stage.up();
    expect(stage.do('approach')).toBe('approaching, motors forward');
    expect(stage.pass(14_999)).toBe('approaching, motors forward');
    expect(stage.contact(true)).toBe('docked, motors off');
    expect(stage.pass(60_000)).toBe('docked, motors off');
  });

  it('that times out is a miss: the robot backs off briefly and is away', () => {
    const stage = Stage.up();
    stage.do('approach');
    expect(stage.pass(15_000)).toBe('leaving, motors backward');
    expect(stage.pass(199)).toBe('leaving, motors backward');
    expect(stage.pass(1)).toBe('away, motors off');
  });

  it('can be tried again as often as it is commanded', () => {
    const stage = Stage.up();
    for (let round = 0; round < 3; round += 1) {
      expect(stage.do('approach')).toBe('approaching, motors forward');
      expect(stage.pass(15_200)).toBe('away, motors off');
    }
    stage.do('approach');
    expect(stage.contact(true)).toBe('docked, motors off');
  });

  it('is not extended by a repeated command', () => {
    const stage = Stage.up();
    stage.do('approach');
    stage.pass(10_000);
    stage.do('approach');
    expect(stage.pass(5000)).toBe('leaving, motors backward');
  });

  it('does not run the motors if the robot is already docked', () => {
    expect(Stage.up(true).do('approach')).toBe('docked, motors off');
  });

  it('that is cancelled backs off until the robot is safely clear', () => {
    const stage = Stage.up();
    stage.do('approach');
    stage.pass(5000);
    expect(stage.do('leave')).toBe('leaving, motors backward');
    expect(stage.pass(200)).toBe('away, motors off');
  });

  it('that is cancelled by work or wait also backs off', () => {
    for (const what of ['work', 'wait'] as const) {
      const stage = Stage.up();
      stage.do('approach');
      expect(stage.do(what)).toBe('leaving, motors backward');
      expect(stage.pass(200)).toBe('away, motors off');
    }
  });
});

describe('leaving', () => {
  it('drives backward until the contact opens, and a moment more', () => {
    const stage = Stage.docked();
    expect(stage.do('leave')).toBe('leaving, motors backward');
    stage.pass(300);
    expect(stage.contact(false)).toBe('leaving, motors backward');
    expect(stage.pass(199)).toBe('leaving, motors backward');
    expect(stage.pass(1)).toBe('away, motors off');
  });

  it('never takes longer than the protocol allows for', () => {
    const stage = Stage.docked();
    stage.do('leave');
    stage.pass(700);
    stage.contact(false);
    expect(stage.pass(99)).toBe('leaving, motors backward');
    expect(stage.pass(1)).toBe('away, motors off');
  });

  it('restarts the extra reversing time if the contact closes again', () => {
    const stage = Stage.docked();
    stage.do('leave');
    stage.contact(false);
    stage.pass(150);
    stage.contact(true);
    stage.pass(50);
    stage.contact(false);
    expect(stage.pass(150)).toBe('leaving, motors backward');
    expect(stage.pass(50)).toBe('away, motors off');
  });

  it('is not restarted by a second command', () => {
    const stage = Stage.docked();
    stage.do('leave');
    stage.pass(500);
    stage.do('leave');
    expect(stage.pass(300)).toMatch(/fault: .*800 ms/);
  });

  it('completes even if work or wait is commanded meanwhile', () => {
    for (const what of ['work', 'wait'] as const) {
      const stage = Stage.docked();
      stage.do('leave');
      expect(stage.do(what)).toBe('leaving, motors backward');
      stage.contact(false);
      expect(stage.pass(200)).toBe('away, motors off');
    }
  });

  it('does nothing if the robot is already away', () => {
    const stage = Stage.up();
    stage.do('work');
    expect(stage.do('leave')).toBe('away, motors off');
    expect(stage.motion.nextMs()).toBeNull();
  });

  it('undocks a robot that was on the pad before a restart', () => {
    const stage = Stage.up(true);
    expect(stage.do('leave')).toBe('leaving, motors backward');
    stage.contact(false);
    expect(stage.pass(200)).toBe('away, motors off');
  });
});

describe('a robot that is stuck on the pad', () => {
  const stuck = (): Stage => {
    const stage = Stage.docked();
    stage.do('leave');
    stage.pass(800);
    return stage;
  };

  it('stops its motors, reports a fault, and is not away', () => {
    expect(stuck().state).toMatchInlineSnapshot(
      `"docked, motors off, fault: stuck on the pad: the dock contact is still closed after 800 ms of driving backward"`,
    );
  });

  it('keeps its fault when the role responds with stop', () => {
    expect(stuck().do('stop')).toBe(stuck().state);
  });

  it('retries on command', () => {
    const stage = stuck();
    expect(stage.do('leave')).toBe('leaving, motors backward');
    stage.contact(false);
    expect(stage.pass(200)).toBe('away, motors off');
  });

  it('ends its cool-down when an operator resumes it, and stays stopped', () => {
    const stage = stuck();
    stage.do('stop');
    expect(stage.resume()).toBe('docked, motors off');
    expect(stage.pass(60_000)).toBe('docked, motors off');
  });

  it('may retry after a cool-down that grows each time', () => {
    const stage = stuck();
    stage.do('stop');
    for (let restMs = FAULT_REST_MS; restMs < LONGEST_FAULT_REST_MS; restMs *= 2) {
      expect(stage.pass(restMs - 1)).toMatch(/fault: .*800 ms/);
      expect(stage.pass(1)).toBe('docked, motors off');
      stage.do('leave');
      expect(stage.pass(800)).toMatch(/fault: .*800 ms/);
    }
    stage.pass(LONGEST_FAULT_REST_MS);
    stage.do('leave');
    expect(stage.pass(800)).toMatch(/fault: .*800 ms/);
    expect(stage.pass(LONGEST_FAULT_REST_MS)).toBe('docked, motors off');
  });

  it('resets its cool-down after one success', () => {
    const stage = stuck();
    stage.pass(FAULT_REST_MS);
    stage.do('leave');
    stage.contact(false);
    stage.pass(200);
    stage.do('approach');
    stage.contact(true);
    stage.do('leave');
    stage.pass(800);
    expect(stage.pass(FAULT_REST_MS)).toBe('docked, motors off');
  });

  it('clears its fault when it is freed by hand, and still has to back off', () => {
    const stage = stuck();
    expect(stage.contact(false)).toBe('leaving, motors off');
    expect(stage.do('leave')).toBe('leaving, motors backward');
    expect(stage.pass(200)).toBe('away, motors off');
  });
});

describe('motors that draw too much current', () => {
  it('are switched off after 200 ms', () => {
    const stage = Stage.up();
    stage.do('approach');
    stage.amps(2.6);
    stage.pass(199);
    expect(stage.amps(2.6)).toBe('approaching, motors forward');
    stage.pass(1);
    expect(stage.amps(2.6)).toMatchInlineSnapshot(
      `"approaching, motors off, fault: the motors are drawing 2.6 A, above the limit of 2 A; check whether they are blocked"`,
    );
  });

  it('are switched off with either sensor polarity, and also in reverse', () => {
    const stage = Stage.docked();
    stage.do('leave');
    stage.amps(-2.6);
    stage.pass(200);
    expect(stage.amps(-2.6)).toMatch(/^docked, motors off, fault: .*2\.6 A/);
  });

  it('are tolerated briefly at startup, and trip only after 200 ms without a break', () => {
    const stage = Stage.up();
    stage.do('approach');
    for (let turn = 0; turn < 10; turn += 1) {
      stage.amps(4);
      stage.pass(190);
      stage.amps(1.9);
      stage.pass(10);
    }
    expect(stage.state).toBe('approaching, motors forward');
  });

  it('are timed from the start of each move', () => {
    const stage = Stage.up();
    stage.amps(4);
    stage.pass(1000);
    stage.do('approach');
    expect(stage.amps(4)).toBe('approaching, motors forward');
    stage.pass(150);
    stage.do('leave');
    stage.amps(4);
    stage.pass(150);
    expect(stage.amps(4)).toBe('leaving, motors backward');
    stage.do('approach');
    stage.pass(150);
    expect(stage.amps(4)).toBe('approaching, motors forward');
  });

  it('are retried on a command or after a cool-down, but not on stop', () => {
    const blocked = (): Stage => {
      const stage = Stage.up();
      stage.do('approach');
      stage.amps(2.6);
      stage.pass(200);
      stage.amps(2.6);
      stage.do('stop');
      return stage;
    };
    expect(blocked().state).toMatch(/^approaching, motors off, fault: .*2\.6 A/);
    expect(blocked().do('leave')).toBe('leaving, motors backward');
    expect(blocked().do('approach')).toBe('approaching, motors forward');
    expect(blocked().pass(FAULT_REST_MS)).toBe('approaching, motors off');
  });
});

describe('a contact that is lost while the robot stands on the pad', () => {
  it('makes the robot push forward briefly', () => {
    const stage = Stage.docked();
    stage.contact(false);
    expect(stage.pass(FLICKER_MS)).toBe('approaching, motors forward');
    expect(stage.contact(true)).toBe('docked, motors off');
  });

  it('causes no motion if it only flickers, however often', () => {
    const stage = Stage.docked();
    for (let round = 0; round < 10 * MAX_NUDGES; round += 1) {
      stage.contact(false);
      expect(stage.pass(FLICKER_MS - 1)).toBe('approaching, motors off');
      stage.contact(true);
      expect(stage.pass(FLICKER_MS)).toBe('docked, motors off');
    }
  });

  it.each<[BodyCommand['do'], string]>([
    ['stop', 'approaching, motors off'],
    ['leave', 'away, motors off'],
    ['work', 'away, motors off'],
  ])('leads to no push after %s', (what, state) => {
    const stage = Stage.docked();
    stage.contact(false);
    stage.do(what);
    expect(stage.pass(FLICKER_MS)).toBe(state);
  });

  it('leads to one push only, also when the approach is repeated', () => {
    for (const commands of [['approach'], ['stop', 'approach']] as const) {
      const stage = Stage.docked();
      stage.contact(false);
      for (const what of commands) stage.do(what);
      expect(stage.pass(FLICKER_MS + 400)).toMatch(/^away, motors off, fault: lifted/);
    }
  });

  const taken = (): Stage => {
    const stage = Stage.docked();
    stage.contact(false);
    stage.pass(FLICKER_MS + 400);
    return stage;
  };

  it('causes one brief push, and if that fails the robot backs off and waits for help', () => {
    const stage = Stage.docked();
    stage.contact(false);
    expect(stage.pass(FLICKER_MS + 199)).toBe('approaching, motors forward');
    expect(stage.pass(1)).toBe('leaving, motors backward');
    expect(stage.pass(199)).toBe('leaving, motors backward');
    expect(stage.pass(1)).toMatchInlineSnapshot(
      `"away, motors off, fault: lifted off the pad or pushed away: the dock contact stayed open; put the robot back on a pad, or run roost resume"`,
    );
    const lifted = stage.state;
    expect(stage.do('stop')).toBe(lifted);
    expect(stage.pass(LONGEST_FAULT_REST_MS)).toBe(lifted);
  });

  it('stops being a fault once the robot is put back on a pad and has settled', () => {
    const stage = taken();
    const lifted = stage.do('stop').match(/fault: .+/)![0];
    expect(stage.contact(true)).toBe(`docked, motors off, ${lifted}`);
    stage.pass(SET_DOWN_MS - 1);
    stage.contact(false);
    expect(stage.pass(SET_DOWN_MS)).toContain(lifted);
    stage.contact(true);
    stage.pass(SET_DOWN_MS - 1);
    // The body passes the level on each time it checks its devices.
    stage.contact(true);
    expect(stage.pass(1)).toBe('docked, motors off');
  });

  it('is cleared by an operator who resumes the robot, and not by work or wait', () => {
    const stage = taken();
    const lifted = stage.state;
    for (const what of ['work', 'wait', 'stop'] as const) expect(stage.do(what)).toBe(lifted);
    expect(stage.resume()).toBe('away, motors off');
    stage.do('approach');
    expect(stage.pass(14_999)).toBe('approaching, motors forward');
  });

  it('makes the robot give up after several pushes, even if each succeeds', () => {
    const stage = Stage.docked();
    for (let push = 0; push < MAX_NUDGES; push += 1) {
      stage.contact(false);
      expect(stage.pass(FLICKER_MS)).toBe('approaching, motors forward');
      stage.contact(true);
    }
    stage.contact(false);
    expect(stage.pass(FLICKER_MS)).toBe('leaving, motors backward');
    expect(stage.pass(200)).toBe('away, motors off');
    stage.do('approach');
    stage.contact(true);
    stage.contact(false);
    expect(stage.pass(FLICKER_MS)).toBe('approaching, motors forward');
  });

  it('causes no motion if the robot was not commanded to dock', () => {
    expect(Stage.up(true).contact(false)).toBe('away, motors off');
    const stopped = Stage.docked();
    stopped.do('stop');
    expect(stopped.contact(false)).toBe('leaving, motors off');
  });
});

describe('a robot that a person sets on the pad, and that is told to stop there', () => {
  const setDown = (): Stage => {
    const stage = Stage.up();
    stage.do('work');
    expect(stage.contact(true)).toBe('docked, motors off');
    expect(stage.do('stop')).toBe('docked, motors off');
    return stage;
  };

  it('does not move when the contact flickers', () => {
    const stage = setDown();
    for (let round = 0; round < 3; round += 1) {
      stage.contact(false);
      expect(stage.pass(FLICKER_MS - 1)).toBe('away, motors off');
      stage.contact(true);
      expect(stage.pass(60_000)).toBe('docked, motors off');
    }
  });

  it('has a fault when it is picked up again, until an operator resumes it', () => {
    const stage = setDown();
    stage.contact(false);
    expect(stage.pass(FLICKER_MS)).toMatch(/^away, motors off, fault: lifted/);
    stage.do('stop');
    expect(stage.pass(LONGEST_FAULT_REST_MS)).toMatch(/^away, motors off, fault: lifted/);
    expect(stage.resume()).toBe('away, motors off');
  });

  it("does not drive a whole approach in a person's hands, however fast the role reacts", () => {
    const stage = setDown();
    stage.contact(false);
    for (const what of ['leave', 'work', 'approach'] as const) stage.do(what);
    expect(stage.pass(FLICKER_MS)).toMatch(/motors off, fault: lifted/);
  });

  it('has no fault when it was parked and only touched the pad', () => {
    const stage = Stage.up();
    stage.do('stop');
    stage.contact(true);
    stage.contact(false);
    expect(stage.pass(60_000)).toBe('away, motors off');
  });
});

describe('a robot that has driven onto the pad, and loses the contact while it is stopped', () => {
  const slipped = (): Stage => {
    const stage = Stage.docked();
    stage.do('stop');
    stage.contact(false);
    expect(stage.pass(60_000)).toBe('leaving, motors off');
    return stage;
  };

  it('only pushes when it is told to approach', () => {
    const stage = slipped();
    expect(stage.do('approach')).toBe('approaching, motors forward');
    expect(stage.pass(400)).toMatch(/^away, motors off, fault: lifted/);
  });

  it('drives a whole approach after it has left', () => {
    const stage = slipped();
    stage.do('leave');
    stage.pass(200);
    stage.do('approach');
    expect(stage.pass(14_999)).toBe('approaching, motors forward');
  });
});

describe('stop', () => {
  it('switches the motors off, and leaves the place unchanged', () => {
    const coming = Stage.up();
    coming.do('approach');
    expect(coming.do('stop')).toBe('approaching, motors off');
    expect(coming.pass(60_000)).toBe('approaching, motors off');

    const going = Stage.docked();
    going.do('leave');
    going.contact(false);
    expect(going.do('stop')).toBe('leaving, motors off');
    expect(going.pass(60_000)).toBe('leaving, motors off');
    expect(going.do('leave')).toBe('leaving, motors backward');
    expect(going.pass(200)).toBe('away, motors off');
  });

  it('on the pad leaves it docked', () => {
    const stage = Stage.docked();
    stage.do('leave');
    expect(stage.do('stop')).toBe('docked, motors off');
  });
});

describe('a robot that a person has declared moved', () => {
  it.each<[string, (stage: Stage) => void]>([
    ['at its start', () => {}],
    ['during an approach', (stage) => stage.do('approach')],
    [
      'after it was stuck on the pad',
      (stage) => {
        stage.contact(true);
        stage.do('leave');
        stage.pass(LIMITS.leaveMs);
        stage.contact(false);
      },
    ],
  ])('is away %s, and has nothing to back out of', (_, prepare) => {
    const stage = Stage.up();
    prepare(stage);
    expect(stage.moved()).toBe('away, motors off');
    expect(stage.do('leave')).toBe('away, motors off');
  });

  it('keeps a motor fault', () => {
    const stage = Stage.up();
    stage.do('approach');
    stage.amps(3);
    stage.pass(300);
    stage.amps(3);
    expect(stage.moved()).toMatch(/^away, motors off, fault/);
  });

  it('stays docked on a closed contact', () => {
    const stage = Stage.docked();
    stage.do('leave');
    expect(stage.moved()).toBe('docked, motors off');
  });

  it.each([
    [false, 'away, motors off'],
    [true, 'leaving, motors backward'],
  ])('is away without its board, until that reports a closed contact: %s', (closed, state) => {
    for (const stage of [new Stage(), Stage.docked()]) {
      stage.motion.boardDown('no board');
      expect(stage.moved()).toBe('away, motors off, fault: no board');
      stage.motion.boardUp(closed);
      expect(stage.do('leave')).toBe(state);
    }
  });
});

describe('docked', () => {
  it('is marked as an assumption only while the contact cannot be read', () => {
    const { motion } = new Stage();
    expect(motion.placeFlags).toEqual({ isPlaceGuessed: true });
    motion.boardUp(true);
    expect(motion.placeFlags).toEqual({});
    motion.boardDown('no board');
    expect(motion.placeFlags).toEqual({ isPlaceRemembered: true });
  });

  it('is reported during a fault, and the end of the fault starts no drive', () => {
    const stage = Stage.up();
    stage.do('approach');
    stage.motion.tripped(500, stage.nowMs);
    expect(stage.contact(true)).toMatch(/^docked, motors off, fault/);
    expect(stage.motion.placeFlags).toEqual({});
    expect(stage.pass(FAULT_REST_MS)).toBe('docked, motors off');
  });
});

describe('a board that is lost', () => {
  const LOST = 'the board does not answer';
  const lose = (stage: Stage): string => {
    stage.motion.boardDown(LOST);
    return stage.state;
  };
  const find = (stage: Stage, closed: boolean): string => {
    stage.motion.boardUp(closed);
    return stage.state;
  };

  it.each<[string, () => Stage, string, string, string]>([
    [
      'away',
      () => {
        const stage = Stage.up();
        stage.do('work');
        return stage;
      },
      'away',
      'away',
      'docked',
    ],
    ['docked', () => Stage.docked(), 'docked', 'leaving', 'docked'],
    [
      'approaching',
      () => {
        const stage = Stage.up();
        stage.do('approach');
        return stage;
      },
      'approaching',
      'approaching',
      'docked',
    ],
    [
      'leaving',
      () => {
        const stage = Stage.docked();
        stage.do('leave');
        return stage;
      },
      'leaving',
      'leaving',
      'docked',
    ],
  ])(
    'while %s: motors off, the place stays, and is read when it is back',
    (_, make, lost, open, closed) => {
      const first = make();
      expect(lose(first)).toBe(
        `${lost === 'leaving' ? 'docked' : lost}, motors off, fault: ${LOST}`,
      );
      expect(find(first, true)).toBe(`${closed}, motors off`);
      const second = make();
      lose(second);
      expect(find(second, false)).toBe(`${open}, motors off`);
      expect(second.do('leave')).toBe(
        open === 'away' ? 'away, motors off' : 'leaving, motors backward',
      );
      expect(second.pass(200)).toBe('away, motors off');
    },
  );

  it('ignores commands and contact changes, and its fault does not expire', () => {
    const stage = Stage.up();
    lose(stage);
    expect(stage.do('approach')).toBe(`away, motors off, fault: ${LOST}`);
    expect(stage.resume()).toBe(`away, motors off, fault: ${LOST}`);
    expect(stage.contact(true)).toBe(`away, motors off, fault: ${LOST}`);
    expect(stage.pass(3_600_000)).toBe(`away, motors off, fault: ${LOST}`);
  });

  it('reports the latest reason', () => {
    const stage = Stage.up();
    lose(stage);
    stage.motion.boardDown('another firmware');
    expect(stage.state).toBe('away, motors off, fault: another firmware');
  });
});

describe('a board that has stopped the motors by itself', () => {
  it('is a fault while they should run', () => {
    const stage = Stage.up();
    stage.do('approach');
    stage.motion.tripped(1000, stage.nowMs);
    expect(stage.state).toMatchInlineSnapshot(
      `"approaching, motors off, fault: the board's dead-man switch stopped the motors: it received no heartbeat from this computer for 1000 ms"`,
    );
    expect(stage.pass(FAULT_REST_MS)).toBe('approaching, motors off');
  });

  it('is not a fault while they are off', () => {
    const stage = Stage.docked();
    stage.motion.tripped(1000, stage.nowMs);
    expect(stage.state).toBe('docked, motors off');
  });
});

type Step =
  | { readonly kind: 'command'; readonly what: BodyCommand['do'] }
  | { readonly kind: 'contact'; readonly closed: boolean }
  | { readonly kind: 'amps'; readonly amps: number }
  | { readonly kind: 'pass'; readonly ms: number }
  | { readonly kind: 'freeze'; readonly ms: number }
  | { readonly kind: 'resume' }
  | { readonly kind: 'down' }
  | { readonly kind: 'up'; readonly closed: boolean }
  | { readonly kind: 'trip' };

const anyStep: fc.Arbitrary<Step> = fc.oneof(
  fc.record({
    kind: fc.constant('command' as const),
    what: fc.constantFrom('work', 'wait', 'approach', 'leave', 'stop'),
  }),
  fc.record({ kind: fc.constant('contact' as const), closed: fc.boolean() }),
  fc.record({ kind: fc.constant('amps' as const), amps: fc.constantFrom(0, 1, 3, -3) }),
  fc.record({ kind: fc.constant('pass' as const), ms: fc.integer({ min: 0, max: 20_000 }) }),
  fc.record({ kind: fc.constant('freeze' as const), ms: fc.integer({ min: 0, max: 60_000 }) }),
  fc.constant({ kind: 'resume' } as const),
  fc.constant({ kind: 'down' } as const),
  fc.record({ kind: fc.constant('up' as const), closed: fc.boolean() }),
  fc.constant({ kind: 'trip' } as const),
);

describe('for any sequence of events', () => {
  it('the robot keeps its motors off when in doubt, and reports away only when clear', async () => {
    await fc.assert(
      fc.property(fc.array(anyStep, { maxLength: 60 }), (steps) => {
        const stage = new Stage();
        const { motion } = stage;
        let up = false;
        let closed = false;
        let driving: string = 'off';
        let sinceMs = 0;
        let isStopped = false;
        for (const step of steps) {
          switch (step.kind) {
            case 'command':
              stage.do(step.what);
              isStopped = step.what === 'stop';
              break;
            case 'resume':
              stage.resume();
              isStopped = true;
              break;
            case 'contact':
              closed = up ? step.closed : closed;
              stage.contact(step.closed);
              break;
            case 'amps':
              stage.amps(step.amps);
              break;
            case 'pass':
              stage.pass(step.ms);
              break;
            case 'freeze':
              stage.nowMs += step.ms;
              motion.tick(stage.nowMs);
              break;
            case 'down':
              up = false;
              motion.boardDown('lost');
              break;
            case 'up':
              up = true;
              closed = step.closed;
              motion.boardUp(closed);
              break;
            case 'trip':
              motion.tripped(1000, stage.nowMs);
              expect(motion.drive).toBe('off');
              break;
          }
          if (motion.drive !== driving) {
            driving = motion.drive;
            sinceMs = stage.nowMs;
          }
          if (!up || isStopped || motion.fault !== null) expect(motion.drive).toBe('off');
          if (motion.drive === 'forward') expect(motion.place).toBe('approaching');
          if (motion.drive === 'backward') expect(motion.place).toBe('leaving');
          if (motion.drive === 'off') {
            if (up && closed) expect(motion.place).toBe('docked');
          } else {
            expect(motion.nextMs()).not.toBeNull();
            expect(stage.nowMs - sinceMs).toBeLessThanOrEqual(LIMITS.approachMs);
            expect(closed && motion.drive === 'forward').toBe(false);
          }
          if (up && motion.place === 'away') expect(closed).toBe(false);
        }
      }),
      { numRuns: 2000 },
    );
  });

  it('the robot clears the pad in time after leave, provided that the contact opens', async () => {
    await fc.assert(
      fc.property(
        fc.array(anyStep, { maxLength: 40 }),
        fc.integer({ min: 0, max: 799 }),
        (steps, opensMs) => {
          const stage = new Stage();
          for (const step of steps) {
            if (step.kind === 'command') stage.do(step.what);
            else if (step.kind === 'contact') stage.contact(step.closed);
            else if (step.kind === 'amps') stage.amps(step.amps);
            else if (step.kind === 'pass') stage.pass(step.ms);
          }
          stage.motion.boardUp(true);
          stage.do('stop');
          stage.do('leave');
          stage.pass(opensMs);
          stage.contact(false);
          expect(stage.pass(LIMITS.leaveMs - opensMs)).toBe('away, motors off');
        },
      ),
    );
  });
});
