/** What the gateway makes of asides: topics' objects, and counts of what it could not use. */
import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import { beforeEach, describe, expect, it } from 'vitest';
import { Gateway } from '../../../../firmware/telemetry/gateway/gateway.ts';
import { Schedule } from '../../../../sim/world/schedule.ts';
import { type PlainFields, ReportCodec } from '../../../../src/wire/report.ts';
import { packCounts, packEvent, packState } from '../../../../src/wire/report-fields.ts';
import type { Command, Report, ServiceFrame } from '../../../../src/wire/service-frames.ts';
import { FakeTelemetry, settle } from './fake-telemetry.ts';
import { COUNTS, P1, R3, ROSTER, record, stateOf, TIMES } from './reports/stage.ts';

const codec = new ReportCodec(ROSTER);

class Stage {
  readonly schedule = new Schedule();
  readonly links: FakeTelemetry[] = [];
  readonly said: Command[] = [];
  readonly dropped: string[] = [];
  readonly log: string[] = [];
  private number = 0;
  readonly gateway = new Gateway({
    url: 'mqtt://broker',
    swarm: 'orchard',
    zone: 'east',
    roster: ROSTER,
    self: P1,
    times: TIMES,
    timeline: this.schedule,
    clock: { wallMs: () => 1_000_000, monoMs: () => 50_000 },
    wake: () => this.send(),
    onDrop: (reason) => void this.dropped.push(reason),
    log: {
      info: (message) => void this.log.push(message),
      warn: (message) => void this.log.push(`! ${message}`),
    },
    open: (options) => {
      const link = new FakeTelemetry(options);
      this.links.push(link);
      return link;
    },
  });

  private send(): void {
    const command = this.gateway.nextCommand();
    if (command) this.said.push(command);
  }

  frame(frame: ServiceFrame, boot = 4): void {
    this.gateway.onServiceFrame(R3, frame, boot);
  }

  /** A report in one piece. */
  bytes(bytes: Uint8Array, from = R3, boot = 4): void {
    const piece: Report = { kind: 'report', number: this.number++, part: 0, parts: 1, bytes };
    this.gateway.onServiceFrame(from, piece, boot);
  }

  report(what: 'state' | 'counts' | 'events', fields: PlainFields[], gateway = P1, from = R3) {
    this.bytes(codec.encode({ what, gateway, fields })!, from);
  }

  state(change: Record<string, unknown> = {}, from = R3): void {
    this.report('state', [packState(ROSTER, from, stateOf(change))], P1, from);
  }
}

let stage: Stage;
beforeEach(() => {
  stage = new Stage();
});

describe('a state', () => {
  it('is published on the member’s topic in the usual format, and names the gateway', () => {
    stage.state({ battery: 55 });
    stage.report('counts', [packCounts(COUNTS)]);
    const [{ options, states }] = stage.links as [FakeTelemetry];
    expect(options).toMatchObject({ url: 'mqtt://broker', swarm: 'orchard', kind: 'robots' });
    expect(options.id).toBe('r3');
    const frames = { sent: {}, heard: {}, dropped: {} };
    const own = { v: 1, id: 'r3', zone: 'east', ...stateOf({ battery: 55 }) };
    expect(states).toEqual([
      { ...own, frames, mono: 50_000, via: 'p1' },
      { ...own, frames: COUNTS, mono: 50_000, via: 'p1' },
    ]);
    expect(Object.keys(states[1]!)).toEqual([...Object.keys(own), 'frames', 'mono', 'via']);
  });

  it.each([
    [{}, { p1: 998_000 }],
    [{ resumed: true, stayMs: 60_000 }, { p1: 938_000 }],
    [{ resumed: true }, undefined],
  ])('has the time of an admission with %j until the exit', (fields, admittedAtMs) => {
    const turn = { pad: 'p1', fence: [2, 3] };
    stage.report('events', [packEvent(record('enter', { ...turn, ...fields }), 2000)]);
    stage.state();
    stage.report('events', [packEvent(record('exit', turn, 2), 0)]);
    stage.state();
    expect(stage.links[0]!.states).toEqual([
      expect.toSatisfy((state) => isDeepStrictEqual(state.admittedAtMs, admittedAtMs)),
      expect.not.objectContaining({ admittedAtMs: expect.anything() }),
    ]);
  });

  it('of another pad is published under pads, with a separate connection per member', () => {
    const pad = { power: true, contact: null };
    const { battery, place, held, ...common } = stateOf({ phase: 'leased' });
    stage.report('state', [packState(ROSTER, 9, { ...common, ...pad })], P1, 9);
    stage.state({}, 1);
    stage.state({}, 2);
    stage.state({}, 1);
    expect([battery, place, held]).toEqual([54, 'away', false]);
    expect(stage.links.map(({ options: { kind, id } }) => `${kind} ${id}`)).toEqual([
      'pads p2',
      'robots r2',
      'robots r3',
    ]);
    expect(stage.links[0]!.states).toMatchObject([{ id: 'p2', phase: 'leased', power: true }]);
    expect(stage.links[1]!.states).toHaveLength(2);
  });

  it('includes earlier frame counts, which are not published without a state', () => {
    stage.report('counts', [packCounts(COUNTS)]);
    expect(stage.links[0]!.states).toEqual([]);
    stage.state();
    expect(stage.links[0]!.states).toMatchObject([{ frames: COUNTS }]);
  });

  it('can arrive in fragments', () => {
    const bytes = codec.encode({
      what: 'state',
      gateway: P1,
      fields: [packState(ROSTER, R3, stateOf())],
    })!;
    const half = bytes.length >> 1;
    const parts = [bytes.slice(0, half), bytes.slice(half)];
    for (const [part, piece] of parts.entries())
      stage.frame({ kind: 'report', number: 9, part, parts: 2, bytes: piece });
    expect(stage.links[0]!.states).toMatchObject([{ id: 'r3' }]);
    expect(stage.dropped).toEqual([]);
  });
});

describe('events', () => {
  it('are published individually, with the gateway’s time minus their age', () => {
    const enter = record('enter', { pad: 'p1', epoch: 5, fence: [5, 31], until: 2500 }, 7);
    const exit = record('exit', { pad: 'p1', epoch: 5, fence: [5, 31], reason: 'done' }, 8);
    stage.report('events', [packEvent(enter, 300), packEvent(exit, 100)]);
    const common = { v: 1, from: 'r3', boot: 4, pad: 'p1', epoch: 5, fence: [5, 31], via: 'p1' };
    expect(stage.links[0]!.events).toEqual([
      { ...common, t: 999_700, mono: 49_700, seq: 7, event: 'enter', until: 51_700 },
      { ...common, t: 999_900, mono: 49_900, seq: 8, event: 'exit', reason: 'done' },
    ]);
    expect(Object.keys(stage.links[0]!.events[0]!)).toEqual([
      ...['v', 't', 'mono', 'from', 'boot', 'seq', 'event', 'pad', 'epoch', 'fence'],
      ...['until', 'via'],
    ]);
  });

  it('that are trace records are not published', () => {
    const sound = packEvent(record('exit'), 1);
    stage.report('events', [packEvent(record('tx'), 1), sound, packEvent(record('a b'), 1)]);
    expect(stage.links[0]!.events).toMatchObject([{ event: 'exit' }]);
    expect(stage.dropped).toEqual(['report-malformed']);
  });
});

describe('input that cannot be published is counted, and opens no connection', () => {
  it.each<[string, () => void, string[]]>([
    ['noise', () => stage.bytes(Uint8Array.of(1, 2, 3)), ['report-malformed']],
    ['a state that is none', () => stage.report('state', [{}]), ['report-malformed']],
    ['counts that are none', () => stage.report('counts', [{}]), ['report-malformed']],
    ['events that are none', () => stage.report('events', [{}]), ['report-malformed']],
    [
      'a report for another gateway',
      () => stage.report('state', [packState(ROSTER, R3, stateOf())], 0),
      ['report-for-another'],
    ],
    [
      'a piece of a former life',
      () => {
        stage.frame({ kind: 'report', number: 0, part: 0, parts: 2, bytes: Uint8Array.of(1) }, 5);
        stage.bytes(Uint8Array.of(1), R3, 4);
      },
      ['report-odd'],
    ],
    [
      'a reply that nobody waits for',
      () => stage.frame({ kind: 'reply', to: P1, ticket: 3, error: new Uint8Array() }),
      ['reply-unasked'],
    ],
    [
      'what it says itself',
      () => stage.report('state', [packState(ROSTER, P1, stateOf())], P1, P1),
      [],
    ],
    [
      'a command of somebody else',
      () => stage.frame({ kind: 'command', to: P1, ticket: 3, verb: new Uint8Array() }),
      [],
    ],
    ['what is about keys', () => stage.frame({ kind: 'roll', keyId: 2 }), []],
    ['frames of a member that never reported', () => stage.gateway.heard(R3), []],
  ])('%s', (_, act, dropped) => {
    act();
    expect(stage.dropped).toEqual(dropped);
    expect(stage.links).toEqual([]);
  });

  it('arbitrary frames leave the gateway working', async () => {
    const serviceFrame: fc.Arbitrary<ServiceFrame> = fc.oneof(
      fc.record({
        kind: fc.constant('report' as const),
        number: fc.nat(3),
        part: fc.nat(40),
        parts: fc.integer({ min: 1, max: 3 }),
        bytes: fc.uint8Array({ maxLength: 60 }),
      }),
      fc.record({
        kind: fc.constant('reply' as const),
        to: fc.nat(12),
        ticket: fc.nat(),
        error: fc.uint8Array({ maxLength: 60 }),
      }),
    );
    await fc.assert(
      fc.property(fc.nat(9), serviceFrame, fc.nat(3), (from, each, boot) => {
        stage.gateway.onServiceFrame(from, each, boot);
      }),
      { numRuns: 1000 },
    );
    expect(stage.dropped.length).toBeGreaterThan(100);
    // It still works.
    stage.bytes(
      codec.encode({ what: 'events', gateway: P1, fields: [packEvent(record('exit'), 1)] })!,
      4,
      9,
    );
    expect(stage.links.at(-1)!.events).toHaveLength(1);
  });
});

describe('availability', () => {
  it('follows the connection, which closes when the member goes offline, and reopens', async () => {
    stage.state();
    stage.schedule.run(TIMES.silenceMs - 1);
    // Any authentic frame will do.
    stage.gateway.heard(R3);
    stage.schedule.run(2 * TIMES.silenceMs - 2);
    expect(stage.links[0]!.isOpen).toBe(true);
    stage.schedule.run(2 * TIMES.silenceMs);
    expect(stage.links[0]!.isOpen).toBe(false);
    stage.links[0]!.leave();
    await settle();
    stage.gateway.heard(R3);
    expect(stage.links.map(({ isOpen }) => isOpen)).toEqual([false, true]);
    expect(stage.log).toMatchInlineSnapshot(`
      [
        "gateway: publishing telemetry for r3",
        "! gateway: r3 is offline: nothing received from it for 161 s",
        "gateway: r3 is back online",
      ]
    `);
  });
});

describe('a command', () => {
  it('goes to the member over the radio, and its reply comes back', async () => {
    stage.state();
    const outcome = stage.links[0]!.command('charge');
    const [{ ticket, to }] = stage.said as [Command];
    expect(to).toBe(R3);
    stage.frame({ kind: 'reply', to: P1, ticket, error: new Uint8Array() });
    expect(await outcome).toEqual({ status: 'ok' });
    expect(stage.dropped).toEqual([]);
  });

  it('is answered when the gateway stops', async () => {
    stage.state();
    const outcome = stage.links[0]!.command('charge');
    const closed = stage.gateway.close();
    expect(await outcome).toMatchObject({ status: 'error' });
    stage.links[0]!.leave();
    await closed;
    stage.state();
    expect(stage.links).toHaveLength(1);
    expect(stage.links[0]!.states).toHaveLength(1);
  });
});

it('an unreachable broker causes one warning, not one per member', () => {
  for (const from of [1, 2, 3]) stage.state({}, from);
  stage.log.length = 0;
  const warn = (reason: string) => {
    for (const { options } of stage.links) options.log.warn(reason);
  };
  warn('telemetry: no broker');
  warn('telemetry: refused');
  stage.links[0]!.options.log.info('telemetry: connected');
  warn('telemetry: refused');
  expect(stage.log).toEqual([
    '! gateway: telemetry: no broker',
    '! gateway: telemetry: refused',
    '! gateway: telemetry: refused',
  ]);
});
