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

/** A command, a change of the contact, a reading of the motors' current, or milliseconds that pass. */
type Step = BodyCommand['do'] | 'resume' | 'moved' | 'closed' | 'open' | { amps: number } | number;

class Stage {
  readonly motion = new Motion(LIMITS);
  nowMs = 1000;

  /** Its board is up with an open contact, and then these steps have happened. */
  static away(...steps: Step[]): Stage {
    return new Stage().up(false, steps);
  }

  /** The same with a closed contact. */
  static onPad(...steps: Step[]): Stage {
    return new Stage().up(true, steps);
  }

  /** The same after it has driven onto the pad, as a role does it. */
  static docked(...steps: Step[]): Stage {
    return Stage.away('approach', 3000, 'closed', ...steps);
  }

  /** Returns the state after the last step. */
  play(...steps: Step[]): string {
    const { motion } = this;
    for (const step of steps) {
      if (typeof step === 'number') this.pass(step);
      else if (typeof step === 'object') motion.amps(step.amps, this.nowMs);
      else if (step === 'closed' || step === 'open') motion.contact(step === 'closed', this.nowMs);
      else if (step === 'resume' || step === 'moved')
        motion.command({ do: 'stop', [step]: true }, this.nowMs);
      else motion.command(commandTo(step), this.nowMs);
    }
    return this.state;
  }

  get state(): string {
    const { place, drive, fault } = this.motion;
    return `${place}, motors ${drive}${fault === null ? '' : `, fault: ${fault}`}`;
  }

  private up(isClosed: boolean, steps: Step[]): this {
    this.motion.boardUp(isClosed);
    this.play(...steps);
    return this;
  }

  /** Ticks come when they are asked for. */
  private pass(ms: number): void {
    const endMs = this.nowMs + ms;
    for (let ticks = 0; ticks < 100; ticks += 1) {
      const nextMs = this.motion.nextMs();
      if (nextMs === null || nextMs > endMs) break;
      this.nowMs = Math.max(this.nowMs, nextMs);
      this.motion.tick(this.nowMs);
    }
    this.nowMs = endMs;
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
    expect(Stage.away().state).toBe('away, motors off');
    expect(Stage.onPad().state).toBe('docked, motors off');
  });

  it('may be halfway to the pad, so only the first leave reverses briefly', () => {
    const stage = Stage.away();
    expect(stage.play('leave')).toBe('leaving, motors backward');
    expect(stage.play('work')).toBe('leaving, motors backward');
    expect(stage.play(60_000)).toBe('away, motors off');
    expect(stage.play('leave')).toBe('away, motors off');
  });

  it('is still away when it is stopped during that first leave', () => {
    expect(Stage.away('leave').play('stop')).toBe('away, motors off');
  });

  it('takes no command before the contact is known', () => {
    const stage = new Stage();
    expect(stage.play('leave')).toBe('docked, motors off');
    expect(stage.play('approach')).toBe('docked, motors off');
    expect(stage.motion.nextMs()).toBeNull();
  });

  it('follows the contact when the stopped robot is moved by hand', () => {
    const stage = Stage.away();
    expect(stage.play('closed')).toBe('docked, motors off');
    expect(stage.play('open')).toBe('away, motors off');
  });
});

describe('an approach', () => {
  it('drives forward until the contact closes', () => {
    const stage = Stage.away();
    expect(stage.play('approach')).toBe('approaching, motors forward');
    expect(stage.play(14_999)).toBe('approaching, motors forward');
    expect(stage.play('closed')).toBe('docked, motors off');
    expect(stage.play(60_000)).toBe('docked, motors off');
  });

  it('that times out is a miss: the robot backs off briefly and is away', () => {
    const stage = Stage.away('approach');
    expect(stage.play(15_000)).toBe('leaving, motors backward');
    expect(stage.play(199)).toBe('leaving, motors backward');
    expect(stage.play(1)).toBe('away, motors off');
  });

  it('can be tried again as often as it is commanded', () => {
    const stage = Stage.away();
    for (let round = 0; round < 3; round += 1) {
      expect(stage.play('approach')).toBe('approaching, motors forward');
      expect(stage.play(15_200)).toBe('away, motors off');
    }
    expect(stage.play('approach', 'closed')).toBe('docked, motors off');
  });

  it('is not extended by a repeated command', () => {
    expect(Stage.away('approach', 10_000, 'approach').play(5000)).toBe('leaving, motors backward');
  });

  it('does not run the motors if the robot is already docked', () => {
    expect(Stage.onPad().play('approach')).toBe('docked, motors off');
  });

  it('that is cancelled backs off until the robot is safely clear', () => {
    const stage = Stage.away('approach', 5000);
    expect(stage.play('leave')).toBe('leaving, motors backward');
    expect(stage.play(200)).toBe('away, motors off');
  });

  it('that is cancelled by work or wait also backs off', () => {
    for (const what of ['work', 'wait'] as const) {
      const stage = Stage.away('approach');
      expect(stage.play(what)).toBe('leaving, motors backward');
      expect(stage.play(200)).toBe('away, motors off');
    }
  });
});

describe('leaving', () => {
  it('drives backward until the contact opens, and a moment more', () => {
    const stage = Stage.docked();
    expect(stage.play('leave')).toBe('leaving, motors backward');
    expect(stage.play(300, 'open')).toBe('leaving, motors backward');
    expect(stage.play(199)).toBe('leaving, motors backward');
    expect(stage.play(1)).toBe('away, motors off');
  });

  it('never takes longer than the protocol allows for', () => {
    const stage = Stage.docked('leave', 700, 'open');
    expect(stage.play(99)).toBe('leaving, motors backward');
    expect(stage.play(1)).toBe('away, motors off');
  });

  it('restarts the extra reversing time if the contact closes again', () => {
    const stage = Stage.docked('leave', 'open', 150, 'closed', 50, 'open');
    expect(stage.play(150)).toBe('leaving, motors backward');
    expect(stage.play(50)).toBe('away, motors off');
  });

  it('is not restarted by a second command', () => {
    expect(Stage.docked('leave', 500, 'leave').play(300)).toMatch(/fault: .*800 ms/);
  });

  it('completes even if work or wait is commanded meanwhile', () => {
    for (const what of ['work', 'wait'] as const) {
      const stage = Stage.docked('leave');
      expect(stage.play(what)).toBe('leaving, motors backward');
      expect(stage.play('open', 200)).toBe('away, motors off');
    }
  });

  it('does nothing if the robot is already away', () => {
    const stage = Stage.away('work');
    expect(stage.play('leave')).toBe('away, motors off');
    expect(stage.motion.nextMs()).toBeNull();
  });

  it('undocks a robot that was on the pad before a restart', () => {
    const stage = Stage.onPad();
    expect(stage.play('leave')).toBe('leaving, motors backward');
    expect(stage.play('open', 200)).toBe('away, motors off');
  });
});

describe('a robot that is stuck on the pad', () => {
  const stuck = (): Stage => Stage.docked('leave', 800);

  it('stops its motors, reports a fault, and is not away', () => {
    expect(stuck().state).toMatchInlineSnapshot(
      `"docked, motors off, fault: stuck on the pad: the dock contact is still closed after 800 ms of driving backward"`,
    );
  });

  it('keeps its fault when the role responds with stop', () => {
    expect(stuck().play('stop')).toBe(stuck().state);
  });

  it('retries on command', () => {
    const stage = stuck();
    expect(stage.play('leave')).toBe('leaving, motors backward');
    expect(stage.play('open', 200)).toBe('away, motors off');
  });

  it('ends its cool-down when an operator resumes it, and stays stopped', () => {
    const stage = stuck();
    expect(stage.play('stop', 'resume')).toBe('docked, motors off');
    expect(stage.play(60_000)).toBe('docked, motors off');
  });

  it('may retry after a cool-down that grows each time', () => {
    const stage = stuck();
    stage.play('stop');
    for (let restMs = FAULT_REST_MS; restMs < LONGEST_FAULT_REST_MS; restMs *= 2) {
      expect(stage.play(restMs - 1)).toMatch(/fault: .*800 ms/);
      expect(stage.play(1)).toBe('docked, motors off');
      expect(stage.play('leave', 800)).toMatch(/fault: .*800 ms/);
    }
    expect(stage.play(LONGEST_FAULT_REST_MS, 'leave', 800)).toMatch(/fault: .*800 ms/);
    expect(stage.play(LONGEST_FAULT_REST_MS)).toBe('docked, motors off');
  });

  it('resets its cool-down after one success', () => {
    const stage = stuck();
    stage.play(FAULT_REST_MS, 'leave', 'open', 200);
    stage.play('approach', 'closed', 'leave', 800);
    expect(stage.play(FAULT_REST_MS)).toBe('docked, motors off');
  });

  it('clears its fault when it is freed by hand, and still has to back off', () => {
    const stage = stuck();
    expect(stage.play('open')).toBe('leaving, motors off');
    expect(stage.play('leave')).toBe('leaving, motors backward');
    expect(stage.play(200)).toBe('away, motors off');
  });
});

describe('motors that draw too much current', () => {
  it('are switched off after 200 ms', () => {
    const stage = Stage.away('approach', { amps: 2.6 }, 199);
    expect(stage.play({ amps: 2.6 })).toBe('approaching, motors forward');
    expect(stage.play(1, { amps: 2.6 })).toMatchInlineSnapshot(
      `"approaching, motors off, fault: the motors are drawing 2.6 A, above the limit of 2 A; check whether they are blocked"`,
    );
  });

  it('are switched off with either sensor polarity, and also in reverse', () => {
    expect(Stage.docked('leave', { amps: -2.6 }, 200).play({ amps: -2.6 })).toMatch(
      /^docked, motors off, fault: .*2\.6 A/,
    );
  });

  it('are tolerated briefly at startup, and trip only after 200 ms without a break', () => {
    const stage = Stage.away('approach');
    for (let turn = 0; turn < 10; turn += 1) {
      stage.play({ amps: 4 }, 190, { amps: 1.9 }, 10);
    }
    expect(stage.state).toBe('approaching, motors forward');
  });

  it('are timed from the start of each move', () => {
    const stage = Stage.away({ amps: 4 }, 1000, 'approach');
    expect(stage.play({ amps: 4 })).toBe('approaching, motors forward');
    expect(stage.play(150, 'leave', { amps: 4 }, 150, { amps: 4 })).toBe(
      'leaving, motors backward',
    );
    expect(stage.play('approach', 150, { amps: 4 })).toBe('approaching, motors forward');
  });

  it('are retried on a command or after a cool-down, but not on stop', () => {
    const blocked = (): Stage => Stage.away('approach', { amps: 2.6 }, 200, { amps: 2.6 }, 'stop');
    expect(blocked().state).toMatch(/^approaching, motors off, fault: .*2\.6 A/);
    expect(blocked().play('leave')).toBe('leaving, motors backward');
    expect(blocked().play('approach')).toBe('approaching, motors forward');
    expect(blocked().play(FAULT_REST_MS)).toBe('approaching, motors off');
  });
});

describe('a contact that is lost while the robot stands on the pad', () => {
  it('makes the robot push forward briefly', () => {
    const stage = Stage.docked('open');
    expect(stage.play(FLICKER_MS)).toBe('approaching, motors forward');
    expect(stage.play('closed')).toBe('docked, motors off');
  });

  it('causes no motion if it only flickers, however often', () => {
    const stage = Stage.docked();
    for (let round = 0; round < 10 * MAX_NUDGES; round += 1) {
      expect(stage.play('open', FLICKER_MS - 1)).toBe('approaching, motors off');
      expect(stage.play('closed', FLICKER_MS)).toBe('docked, motors off');
    }
  });

  it.each<[BodyCommand['do'], string]>([
    ['stop', 'approaching, motors off'],
    ['leave', 'away, motors off'],
    ['work', 'away, motors off'],
  ])('leads to no push after %s', (what, state) => {
    expect(Stage.docked('open', what).play(FLICKER_MS)).toBe(state);
  });

  it('leads to one push only, also when the approach is repeated', () => {
    for (const commands of [['approach'], ['stop', 'approach']] as const) {
      const stage = Stage.docked('open');
      for (const what of commands) stage.play(what);
      expect(stage.play(FLICKER_MS + 400)).toMatch(/^away, motors off, fault: lifted/);
    }
  });

  const taken = (): Stage => Stage.docked('open', FLICKER_MS + 400);

  it('causes one brief push, and if that fails the robot backs off and waits for help', () => {
    const stage = Stage.docked('open');
    expect(stage.play(FLICKER_MS + 199)).toBe('approaching, motors forward');
    expect(stage.play(1)).toBe('leaving, motors backward');
    expect(stage.play(199)).toBe('leaving, motors backward');
    expect(stage.play(1)).toMatchInlineSnapshot(
      `"away, motors off, fault: lifted off the pad or pushed away: the dock contact stayed open; put the robot back on a pad, or run roost resume"`,
    );
    const lifted = stage.state;
    expect(stage.play('stop')).toBe(lifted);
    expect(stage.play(LONGEST_FAULT_REST_MS)).toBe(lifted);
  });

  it('stops being a fault once the robot is put back on a pad and has settled', () => {
    const stage = taken();
    const lifted = stage.play('stop').match(/fault: .+/)![0];
    expect(stage.play('closed')).toBe(`docked, motors off, ${lifted}`);
    expect(stage.play(SET_DOWN_MS - 1, 'open', SET_DOWN_MS)).toContain(lifted);
    stage.play('closed', SET_DOWN_MS - 1);
    // The body passes the level on each time it checks its devices.
    expect(stage.play('closed', 1)).toBe('docked, motors off');
  });

  it('is cleared by an operator who resumes the robot, and not by work or wait', () => {
    const stage = taken();
    const lifted = stage.state;
    for (const what of ['work', 'wait', 'stop'] as const) expect(stage.play(what)).toBe(lifted);
    expect(stage.play('resume')).toBe('away, motors off');
    expect(stage.play('approach', 14_999)).toBe('approaching, motors forward');
  });

  it('makes the robot give up after several pushes, even if each succeeds', () => {
    const stage = Stage.docked();
    for (let push = 0; push < MAX_NUDGES; push += 1) {
      expect(stage.play('open', FLICKER_MS)).toBe('approaching, motors forward');
      stage.play('closed');
    }
    expect(stage.play('open', FLICKER_MS)).toBe('leaving, motors backward');
    expect(stage.play(200)).toBe('away, motors off');
    expect(stage.play('approach', 'closed', 'open', FLICKER_MS)).toBe(
      'approaching, motors forward',
    );
  });

  it('causes no motion if the robot was not commanded to dock', () => {
    expect(Stage.onPad().play('open')).toBe('away, motors off');
    const stopped = Stage.docked('stop');
    expect(stopped.play('open')).toBe('leaving, motors off');
  });
});

describe('a robot that a person sets on the pad, and that is told to stop there', () => {
  const setDown = (): Stage => {
    const stage = Stage.away('work');
    expect(stage.play('closed')).toBe('docked, motors off');
    expect(stage.play('stop')).toBe('docked, motors off');
    return stage;
  };

  it('does not move when the contact flickers', () => {
    const stage = setDown();
    for (let round = 0; round < 3; round += 1) {
      expect(stage.play('open', FLICKER_MS - 1)).toBe('away, motors off');
      expect(stage.play('closed', 60_000)).toBe('docked, motors off');
    }
  });

  it('has a fault when it is picked up again, until an operator resumes it', () => {
    const stage = setDown();
    expect(stage.play('open', FLICKER_MS)).toMatch(/^away, motors off, fault: lifted/);
    expect(stage.play('stop', LONGEST_FAULT_REST_MS)).toMatch(/^away, motors off, fault: lifted/);
    expect(stage.play('resume')).toBe('away, motors off');
  });

  it("does not drive a whole approach in a person's hands, however fast the role reacts", () => {
    const stage = setDown();
    stage.play('open');
    for (const what of ['leave', 'work', 'approach'] as const) stage.play(what);
    expect(stage.play(FLICKER_MS)).toMatch(/motors off, fault: lifted/);
  });

  it('has no fault when it was parked and only touched the pad', () => {
    expect(Stage.away('stop', 'closed', 'open').play(60_000)).toBe('away, motors off');
  });
});

describe('a robot that has driven onto the pad, and loses the contact while it is stopped', () => {
  const slipped = (): Stage => {
    const stage = Stage.docked('stop', 'open');
    expect(stage.play(60_000)).toBe('leaving, motors off');
    return stage;
  };

  it('only pushes when it is told to approach', () => {
    const stage = slipped();
    expect(stage.play('approach')).toBe('approaching, motors forward');
    expect(stage.play(400)).toMatch(/^away, motors off, fault: lifted/);
  });

  it('drives a whole approach after it has left', () => {
    const stage = slipped();
    expect(stage.play('leave', 200, 'approach', 14_999)).toBe('approaching, motors forward');
  });
});

describe('stop', () => {
  it('switches the motors off, and leaves the place unchanged', () => {
    const coming = Stage.away('approach');
    expect(coming.play('stop')).toBe('approaching, motors off');
    expect(coming.play(60_000)).toBe('approaching, motors off');

    const going = Stage.docked('leave', 'open');
    expect(going.play('stop')).toBe('leaving, motors off');
    expect(going.play(60_000)).toBe('leaving, motors off');
    expect(going.play('leave')).toBe('leaving, motors backward');
    expect(going.play(200)).toBe('away, motors off');
  });

  it('on the pad leaves it docked', () => {
    expect(Stage.docked('leave').play('stop')).toBe('docked, motors off');
  });
});

describe('a robot that a person has declared moved', () => {
  it.each<[string, (stage: Stage) => void]>([
    ['at its start', () => {}],
    ['during an approach', (stage) => stage.play('approach')],
    [
      'after it was stuck on the pad',
      (stage) => {
        stage.play('closed', 'leave', LIMITS.leaveMs, 'open');
      },
    ],
  ])('is away %s, and has nothing to back out of', (_, prepare) => {
    const stage = Stage.away();
    prepare(stage);
    expect(stage.play('moved')).toBe('away, motors off');
    expect(stage.play('leave')).toBe('away, motors off');
  });

  it('keeps a motor fault', () => {
    expect(Stage.away('approach', { amps: 3 }, 300, { amps: 3 }).play('moved')).toMatch(
      /^away, motors off, fault/,
    );
  });

  it('stays docked on a closed contact', () => {
    expect(Stage.docked('leave').play('moved')).toBe('docked, motors off');
  });

  it.each([
    [false, 'away, motors off'],
    [true, 'leaving, motors backward'],
  ])('is away without its board, until that reports a closed contact: %s', (closed, state) => {
    for (const stage of [new Stage(), Stage.docked()]) {
      stage.motion.boardDown('no board');
      expect(stage.play('moved')).toBe('away, motors off, fault: no board');
      stage.motion.boardUp(closed);
      expect(stage.play('leave')).toBe(state);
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
    const stage = Stage.away('approach');
    stage.motion.tripped(500, stage.nowMs);
    expect(stage.play('closed')).toMatch(/^docked, motors off, fault/);
    expect(stage.motion.placeFlags).toEqual({});
    expect(stage.play(FAULT_REST_MS)).toBe('docked, motors off');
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
    ['away', () => Stage.away('work'), 'away', 'away', 'docked'],
    ['docked', () => Stage.docked(), 'docked', 'leaving', 'docked'],
    ['approaching', () => Stage.away('approach'), 'approaching', 'approaching', 'docked'],
    ['leaving', () => Stage.docked('leave'), 'leaving', 'leaving', 'docked'],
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
      expect(second.play('leave')).toBe(
        open === 'away' ? 'away, motors off' : 'leaving, motors backward',
      );
      expect(second.play(200)).toBe('away, motors off');
    },
  );

  it('ignores commands and contact changes, and its fault does not expire', () => {
    const stage = Stage.away();
    lose(stage);
    expect(stage.play('approach')).toBe(`away, motors off, fault: ${LOST}`);
    expect(stage.play('resume')).toBe(`away, motors off, fault: ${LOST}`);
    expect(stage.play('closed')).toBe(`away, motors off, fault: ${LOST}`);
    expect(stage.play(3_600_000)).toBe(`away, motors off, fault: ${LOST}`);
  });

  it('reports the latest reason', () => {
    const stage = Stage.away();
    lose(stage);
    stage.motion.boardDown('another firmware');
    expect(stage.state).toBe('away, motors off, fault: another firmware');
  });
});

describe('a board that has stopped the motors by itself', () => {
  it('is a fault while they should run', () => {
    const stage = Stage.away('approach');
    stage.motion.tripped(1000, stage.nowMs);
    expect(stage.state).toMatchInlineSnapshot(
      `"approaching, motors off, fault: the board's dead-man switch stopped the motors: it received no heartbeat from this computer for 1000 ms"`,
    );
    expect(stage.play(FAULT_REST_MS)).toBe('approaching, motors off');
  });

  it('is not a fault while they are off', () => {
    const stage = Stage.docked();
    stage.motion.tripped(1000, stage.nowMs);
    expect(stage.state).toBe('docked, motors off');
  });
});

const anyStep = fc.oneof(
  fc.constantFrom<Step>('work', 'wait', 'approach', 'leave', 'stop'),
  fc.constantFrom<Step>('closed', 'open'),
  fc.record({ amps: fc.constantFrom(0, 1, 3, -3) }),
  fc.integer({ min: 0, max: 20_000 }),
);
const anyEvent = fc.oneof(
  { arbitrary: fc.record({ step: anyStep }), weight: 4 },
  fc.constant({ step: 'resume' as Step }),
  fc.record({ freezeMs: fc.integer({ min: 0, max: 60_000 }) }),
  fc.constant({ down: true }),
  fc.record({ upClosed: fc.boolean() }),
  fc.constant({ trip: true }),
);

describe('for any sequence of events', () => {
  it('the robot keeps its motors off when in doubt, and reports away only when clear', async () => {
    await fc.assert(
      fc.property(fc.array(anyEvent, { maxLength: 60 }), (events) => {
        const stage = new Stage();
        const { motion } = stage;
        let up = false;
        let closed = false;
        let driving: string = 'off';
        let sinceMs = 0;
        let isStopped = false;
        for (const event of events) {
          if ('step' in event) {
            const { step } = event;
            stage.play(step);
            if (step === 'closed' || step === 'open') closed = up ? step === 'closed' : closed;
            else if (typeof step === 'string') isStopped = step === 'stop' || step === 'resume';
          } else if ('freezeMs' in event) {
            stage.nowMs += event.freezeMs;
            motion.tick(stage.nowMs);
          } else if ('down' in event) {
            up = false;
            motion.boardDown('lost');
          } else if ('upClosed' in event) {
            [up, closed] = [true, event.upClosed];
            motion.boardUp(closed);
          } else {
            motion.tripped(1000, stage.nowMs);
            expect(motion.drive).toBe('off');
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
          stage.play(...steps);
          stage.motion.boardUp(true);
          expect(stage.play('stop', 'leave', opensMs, 'open', LIMITS.leaveMs - opensMs)).toBe(
            'away, motors off',
          );
        },
      ),
    );
  });
});
