import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { PadReadings } from '../../../hardware/pad/pad-machine.ts';
import { DOCKED, EMPTY, MachineStage } from './machine-stage.ts';

const flowing = (untilMs = 1_000_000) => {
  const stage = new MachineStage().up(DOCKED);
  stage.on(untilMs);
  expect(stage.isClosed).toBe(true);
  return stage;
};

const TRIPPED =
  "the board's dead-man switch cut the power because Roost froze or the connection was too slow";

describe('before the board is up', () => {
  test('there is a fault, and a command does nothing', () => {
    const stage = new MachineStage();
    expect(stage.machine.report().fault).toMatchInlineSnapshot(`"the board has not responded yet"`);
    stage.on(5000);
    stage.pass(1000);
    expect(stage.outputs.filter((output) => output.do !== 'report')).toEqual([]);
  });

  test('a command is kept, and applies once the board is up', () => {
    const stage = new MachineStage();
    stage.on(5000);
    stage.up(DOCKED);
    expect(stage.isClosed).toBe(true);
  });

  test('the reason for a failed connection is reported', () => {
    const stage = new MachineStage();
    stage.down('there is no port');
    stage.down('another reason');
    expect(stage.of('report').map(({ report }) => report.fault)).toEqual([
      'there is no port',
      'another reason',
    ]);
  });
});

describe('inputs that the board has not reported yet', () => {
  const unread: PadReadings = {
    ...EMPTY,
    contact: { closed: null, steady: false, openings: 0 },
    unread: ['D2'],
  };

  test('cause no fault report if they arrive soon', () => {
    const stage = new MachineStage().up(unread);
    expect(stage.machine.report().fault).toMatchInlineSnapshot(`"the board has not responded yet"`);
    stage.pass(500);
    stage.see({ ...EMPTY });
    expect(stage.of('report').map(({ report }) => report)).toEqual([
      { contact: false, fault: null, alarm: null },
    ]);
  });

  test('cause a fault that names the pin after one second', () => {
    const stage = new MachineStage().up(unread);
    stage.pass(1000);
    expect(stage.machine.report()).toMatchObject({ contact: null, alarm: null });
    expect(stage.machine.report().fault).toMatchInlineSnapshot(
      `"the board has not reported the level of D2; check its firmware"`,
    );
    stage.see({ ...EMPTY });
    expect(stage.machine.report().fault).toBeNull();
  });
});

describe('power', () => {
  test('is granted before the relay closes, and revoked after it opens', () => {
    const stage = flowing(2500);
    expect(stage.outputs.slice(-4).map((output) => output.do)).toEqual([
      'report',
      'grant',
      'relay',
      'led',
    ]);
    stage.outputs.length = 0;
    stage.off();
    expect(stage.outputs.slice(0, 2)).toMatchObject([
      { do: 'relay', closed: false },
      { do: 'grant', forMs: 0 },
    ]);
  });

  test('is granted every 250 ms for 2 s, and for no longer than the command lasts', () => {
    const stage = flowing(4000);
    stage.pass(3000);
    const grants = stage.of('grant').map(({ forMs, atMs }) => [atMs, forMs]);
    const expected = Array.from({ length: 12 }, (_, i) => {
      const atMs = 1000 + i * 250;
      return [atMs, Math.min(2000, 4000 - atMs)];
    });
    expect(grants).toEqual([...expected, [4000, 0]]);
    expect(stage.isClosed).toBe(false);
    expect(stage.machine.report().fault).toBeNull();
  });

  test('waits until the relay may close', () => {
    const stage = new MachineStage().up({ ...DOCKED, relay: { mayClose: false, fault: null } });
    stage.on(5000);
    expect(stage.isClosed).toBe(false);
    expect(stage.of('grant')).toEqual([]);
    stage.see({ relay: { mayClose: true, fault: null } });
    expect(stage.isClosed).toBe(true);
  });

  test('needs no contact where the pad has none', () => {
    const stage = new MachineStage({ hasContact: false }).up({ ...DOCKED, contact: null });
    stage.on(5000);
    expect(stage.isClosed).toBe(true);
    expect(stage.machine.report().contact).toBeNull();
  });

  test('needs a contact that is steady, not only one that is closed', () => {
    const stage = new MachineStage().up({
      ...DOCKED,
      contact: { closed: true, steady: false, openings: 1 },
    });
    stage.on(5000);
    expect(stage.isClosed).toBe(false);
  });

  test('a command that arrives after the previous one expired closes the relay again', () => {
    const stage = flowing(2000);
    // The process stood still: neither the end was seen nor the renewal in time.
    stage.nowMs = 2400;
    stage.on(9000);
    const opened = stage.of('relay').map(({ closed }) => closed);
    expect(opened).toEqual([true, false, true]);
    expect(stage.machine.report().fault).toBeNull();
  });
});

describe('the dead-man', () => {
  test('a grant that expires with power on is a trip, even before the board reports it', () => {
    const stage = flowing();
    stage.nowMs += 2000;
    stage.see({});
    expect(stage.isClosed).toBe(false);
    expect(stage.machine.report().fault).toBe(TRIPPED);
  });

  test('power stays on just before the grant expires', () => {
    const stage = flowing();
    stage.nowMs += 1999;
    stage.see({});
    expect(stage.isClosed).toBe(true);
    expect(stage.machine.report().fault).toBeNull();
  });

  test('a trip lasts while the board reports it, plus one second', () => {
    const stage = flowing();
    stage.trip();
    stage.see({ tripped: true });
    stage.pass(60_000);
    expect(stage.machine.report().fault).toBe(TRIPPED);
    stage.see({ tripped: false });
    stage.pass(999);
    expect(stage.isClosed).toBe(false);
    stage.pass(1);
    expect(stage.machine.report().fault).toBeNull();
    expect(stage.isClosed).toBe(true);
  });

  test('a trip just before a command expires is not a fault', () => {
    const stage = flowing(5000);
    stage.pass(3950);
    expect(stage.isClosed).toBe(true);
    stage.trip();
    expect(stage.isClosed).toBe(false);
    stage.pass(1000);
    expect(stage.machine.report().fault).toBeNull();
  });

  test('a trip while the power is off is not a fault', () => {
    const stage = new MachineStage().up(DOCKED);
    stage.trip();
    expect(stage.machine.report().fault).toBeNull();
    expect(stage.outputs.slice(-2)).toMatchObject([
      { do: 'relay', closed: false },
      { do: 'grant', forMs: 0 },
    ]);
  });

  test('a missing dead-man switch is a permanent fault', () => {
    const stage = new MachineStage({ hasDeadMan: false }).up(DOCKED);
    stage.on(1_000_000);
    stage.pass(100_000);
    expect(stage.of('relay').filter(({ closed }) => closed)).toEqual([]);
    expect(stage.machine.report().fault).toMatchInlineSnapshot(
      `"this pad has no dead-man switch to cut power if Roost stops; set deadMan to firmware or pulse in the board file"`,
    );
  });
});

describe('timed checks run without new input from the board', () => {
  test('overcurrent opens the relay after 100 ms', () => {
    const stage = flowing();
    stage.see({ amps: 4 });
    stage.pass(99);
    expect(stage.isClosed).toBe(true);
    const nextMs = stage.machine.nextMs(stage.nowMs);
    expect(nextMs).toBe(1100);
    stage.pass(1);
    expect(stage.isClosed).toBe(false);
  });

  test('a flapping fault eventually clears', () => {
    const stage = flowing();
    stage.off();
    for (let i = 1; i <= 6; i++) {
      stage.see({ contact: { closed: true, steady: false, openings: i } });
      stage.see({ contact: { closed: true, steady: true, openings: i } });
    }
    const first = stage.machine.report().fault;
    expect(first).toMatchInlineSnapshot(
      `"the pad's contact keeps opening and closing; clean the contacts and check the robot's position"`,
    );
    stage.pass(19_999);
    expect(stage.machine.report().fault).toBe(first);
    stage.pass(1);
    expect(stage.machine.report().fault).toBeNull();
  });

  test('a tripped dead-man switch is polled every 250 ms', () => {
    const stage = flowing();
    stage.trip();
    stage.see({ tripped: true });
    expect(stage.machine.nextMs(stage.nowMs)).toBe(stage.nowMs + 250);
  });
});

describe('a board that is lost', () => {
  test('is sent nothing, keeps its last contact state, and gives no power until it is back', () => {
    const stage = flowing();
    stage.outputs.length = 0;
    stage.down('unplugged');
    stage.pass(10_000);
    stage.off();
    stage.on(1_000_000);
    expect(stage.outputs.map((output) => output.do)).toEqual(['report']);
    expect(stage.machine.report()).toEqual({
      contact: true,
      fault: 'unplugged',
      faultCode: 'board-unavailable',
      alarm: null,
    });
    stage.up(DOCKED);
    expect(stage.isClosed).toBe(true);
    expect(stage.machine.report().fault).toBeNull();
  });

  test('and reconnects six times does not count as a flapping contact', () => {
    const stage = flowing();
    for (let i = 0; i < 8; i++) {
      stage.down('reset');
      stage.nowMs += 100;
      stage.up({ ...DOCKED, contact: { closed: true, steady: false, openings: 0 } });
      stage.nowMs += 100;
      stage.see({ ...DOCKED });
    }
    expect(stage.machine.report().fault).toBeNull();
  });
});

describe('the LED', () => {
  test('shows whether the pad is free, waiting for contact, powered or faulty', () => {
    const stage = new MachineStage().up(EMPTY);
    stage.on(5000);
    stage.see(DOCKED);
    stage.see({ relay: { mayClose: false, fault: 'silent' } });
    stage.off();
    expect(stage.of('led').map(({ pattern }) => pattern)).toEqual([
      'slow',
      'double',
      'solid',
      'fault',
    ]);
    stage.pass(60_000);
    expect(stage.of('led').at(-1)?.pattern).toBe('slow');
  });

  test('reverts when a command expires without contact', () => {
    const stage = new MachineStage().up(EMPTY);
    stage.on(5000);
    stage.pass(5000);
    expect(stage.of('led').map(({ pattern }) => pattern)).toEqual(['slow', 'double', 'slow']);
  });
});

describe('for any sequence of events', () => {
  const contact = fc.constantFrom(
    { closed: true, steady: true, openings: 0 },
    { closed: true, steady: false, openings: 1 },
    { closed: false, steady: false, openings: 2 },
  );
  const readings = fc.record({
    contact,
    relay: fc.constantFrom(
      ...[1, 2, 3].map(() => ({ mayClose: true, fault: null })),
      { mayClose: false, fault: null },
      { mayClose: false, fault: 'welded' as const },
      { mayClose: false, fault: 'silent' as const },
    ),
    unread: fc.constantFrom([], [], [], ['D2']),
    amps: fc.constantFrom(0, 1, 1, 1, 5, null),
    currentFault: fc.constantFrom(null, null, null, 'wire off'),
    tripped: fc.constantFrom(false, false, true),
  });
  const event = fc.oneof(
    fc.record({ see: readings }),
    fc.record({ on: fc.integer({ min: -100, max: 20_000 }) }),
    fc.record({ pass: fc.integer({ min: 0, max: 3000 }) }),
    fc.record({ freeze: fc.integer({ min: 0, max: 5000 }) }),
    fc.constantFrom({ off: true }, { down: true }, { up: true }, { trip: true }),
    fc.constant({ well: true }),
  );

  test('power is on only with a command, contact, no fault and a valid grant', async () => {
    let powered = 0;
    const run = fc.property(fc.array(event, { minLength: 10, maxLength: 60 }), (events) => {
      const stage = new MachineStage().up(DOCKED);
      let untilMs = 0;
      for (const happens of events) {
        if ('see' in happens) stage.see(happens.see);
        else if ('on' in happens) {
          untilMs = stage.nowMs + happens.on;
          stage.on(untilMs);
        } else if ('pass' in happens) stage.pass(happens.pass);
        else if ('freeze' in happens) {
          stage.nowMs += happens.freeze;
          stage.see({});
        } else if ('off' in happens) {
          untilMs = 0;
          stage.off();
        } else if ('down' in happens) stage.down();
        else if ('up' in happens) {
          stage.down();
          stage.up(stage.readings);
        } else if ('trip' in happens) stage.trip();
        else stage.see(DOCKED);

        expect(stage.grantedUntilMs).toBeLessThanOrEqual(Math.max(untilMs, stage.nowMs));
        if (!stage.isClosed) continue;
        powered += 1;
        expect(stage.nowMs).toBeLessThan(untilMs);
        expect(stage.nowMs).toBeLessThan(stage.grantedUntilMs);
        expect(stage.machine.report().fault).toBeNull();
        expect(stage.readings.contact?.steady).toBe(true);
        expect(stage.readings.unread).toEqual([]);
        expect(stage.readings.currentFault).toBeNull();
        expect(stage.readings.relay.fault).toBeNull();
      }
      const reports = stage.of('report').map(({ report }) => report);
      for (let i = 1; i < reports.length; i++) expect(reports[i]).not.toEqual(reports[i - 1]);
    });
    await fc.assert(run, { numRuns: 2000 });
    // Otherwise nothing of the above was looked at.
    expect(powered).toBeGreaterThan(2000);
  });

  test('the machine never schedules a tick in the past, or an endless series of ticks', async () => {
    await fc.assert(
      fc.property(fc.array(event, { maxLength: 30 }), (events) => {
        const stage = new MachineStage().up(DOCKED);
        for (const happens of events) {
          if ('see' in happens) stage.see(happens.see);
          else if ('on' in happens) stage.on(stage.nowMs + happens.on);
          else if ('down' in happens) stage.down();
          else if ('trip' in happens) stage.trip();
          const nextMs = stage.machine.nextMs(stage.nowMs);
          if (nextMs !== null) expect(nextMs).toBeGreaterThan(stage.nowMs);
          stage.nowMs += 10;
          stage.see({});
        }
      }),
      { numRuns: 500 },
    );
  });
});
