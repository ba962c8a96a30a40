/**
 * L3: after a crash, admissions resume within the bound that docs/protocol.md states as a formula of
 * the timing profile, on a network and on the slowest radio. Here no frame is lost but by collisions; each case
 * over several seeds, the worst one counts.
 */
import { describe, expect, test } from 'vitest';
import type { SimulatedBody } from '../../sim/world/body.ts';
import type { Host } from '../../sim/world/host.ts';
import { RADIO_PROFILES } from '../../src/radio/profiles.ts';
import { LAN_TIMING, timingOf } from '../../src/radio/timing.ts';
import type { BodyReport } from '../../src/roles/body.ts';
import { sampled } from '../support/campaign.ts';
import { seedsUpTo } from '../support/seed.ts';
import { makeStage, type Stage } from './stage.ts';

const ROBOTS = 5;
const RUNS = [[1], seedsUpTo(12).slice(1)].flatMap((seeds) =>
  (['lan', 'hc12'] as const).map((radio) => ({ radio, seeds })),
);

const CONTENT: BodyReport = {
  place: 'away',
  batteryPercent: 80,
  charging: null,
  fault: null,
  alarm: null,
};

/** A body that wants the pad when the test says so, and stays on it until it is told to leave. */
class ScriptedBody implements SimulatedBody {
  readonly undockMs = 0;
  readonly onPad = null;
  private commanded = CONTENT;
  private halts = 0;
  private readonly host: Host;

  constructor(host: Host) {
    this.host = host;
  }

  report(): BodyReport {
    return this.commanded;
  }

  command(command: { do: string }): void {
    if (command.do === 'approach') this.become({ place: 'docked' });
    if (command.do === 'leave') this.become({ place: 'away' });
  }

  /** Who starts again is off the pad, and wants nothing. */
  halt(): void {
    this.halts += 1;
    this.commanded = CONTENT;
  }

  /** Runs low, or is full. */
  become(change: Partial<BodyReport>): void {
    const { halts } = this;
    this.host.schedule.after(0, () => {
      if (halts !== this.halts) return;
      this.commanded = { ...this.commanded, ...change };
      this.host.onBody(this.commanded);
    });
  }
}

const body = (host: Host): ScriptedBody => host.body as ScriptedBody;

/** Milliseconds from now until `host` is admitted. */
function waitOf({ schedule, swarm, tally, run }: Stage, host: Host, limitMs: number): number {
  const startMs = schedule.nowMs;
  const before = tally.entriesOf[host.index]!;
  while (tally.entriesOf[host.index] === before && !swarm.failure) {
    if (schedule.nowMs - startMs > limitMs) return Number.POSITIVE_INFINITY;
    run(Math.max(1, limitMs / 10_000));
  }
  expect(swarm.failure).toBeNull();
  return schedule.nowMs - startMs;
}

/** The pad stays closed for `lateMs`, until a person declares `dead` moved. Returns the whole wait. */
function waitForPerson(stage: Stage, dead: Host, next: Host, lateMs: number): number {
  expect(waitOf(stage, next, lateMs)).toBe(Number.POSITIVE_INFINITY);
  stage.swarm.padControllers[0]!.command('release', 0, { moved: dead.name });
  return lateMs + waitOf(stage, next, lateMs);
}

sampled(describe, 2).each(RUNS)(
  'on $radio, admissions resume in time (from seed $seeds.0)',
  ({ radio, seeds }) => {
    const sharers = { robots: ROBOTS, passive: false, relayed: false };
    const timing = radio === 'lan' ? LAN_TIMING : timingOf(radio, sharers);
    const { beatMs, slotMs, leaseMs, staggerMs } = timing;
    /** The times of the cases are those of a network; others take as much longer as their beats do. */
    const scaled = (lanMs: number) => (lanMs * beatMs) / LAN_TIMING.beatMs;
    /** All members answer a claim, one after the other. */
    const answersMs = (ROBOTS + 1) * staggerMs;
    /** Silence becomes suspicion after two beats and a slot, and a beat more where delays vary. */
    const detectionMs = 3 * beatMs + slotMs;
    /** Stagger and answer window of the second highest rank, and three claims at the most. */
    const electionMs = (ROBOTS + 2) * slotMs + 3 * (2 * slotMs + answersMs);

    /** At their own speed robots have the default docked lease. */
    function settled(seed: number, speed = 600): Stage {
      const stage = makeStage({
        seed,
        robots: ROBOTS,
        radio: RADIO_PROFILES[radio],
        timing,
        speed,
        makeBody: (host) => new ScriptedBody(host),
      });
      stage.run(scaled(8000));
      return stage;
    }

    /** Gives the idle token to a robot, by letting it charge once. */
    function giveToken(stage: Stage, host: Host): void {
      body(host).become({ batteryPercent: 20 });
      waitOf(stage, host, scaled(5000));
      body(host).become({ batteryPercent: 100 });
      stage.run(scaled(4000));
    }

    /** Checks the worst time of all seeds. */
    function expectWithin(what: string, boundMs: number, measure: (seed: number) => number): void {
      const ms = Math.max(...seeds.map(measure));
      if (seeds.length > 1)
        console.log(
          `recovery on ${radio}, ${what}: ${ms.toFixed(0)} ms at most, bound ${boundMs.toFixed(0)} ms`,
        );
      expect(ms).toBeLessThanOrEqual(boundMs);
    }

    /** REQUEST, TOKEN, ENTER, ADMIT; on a network all of them fit one slot. */
    const exchangeMs = radio === 'lan' ? slotMs : 4 * slotMs;
    const requestMs = 1.25 * (1.5 * beatMs + 4 * answersMs);
    const controllerMs = 20 * beatMs + 8 * answersMs + requestMs + 3 * slotMs;
    const oneElectionMs = detectionMs + electionMs;

    // r5 leads.
    test.each([
      ['the holder of an idle token crashes', 'r1', ['r1'], 'r2', oneElectionMs],
      ['the leader crashes with the idle token', 'r5', ['r5'], 'r1', oneElectionMs],
      ['the leader crashes without the token: no election', 'r1', ['r5'], 'r2', exchangeMs],
      [
        'the leader and the idle holder crash',
        'r1',
        ['r1', 'r5'],
        'r2',
        detectionMs + oneElectionMs,
      ],
      ['the token and the majority are lost', 'r1', ['r1', 'r3', 'r4', 'r5'], 'r2', controllerMs],
    ])('after %s', (what, holder, crashed, next, boundMs) => {
      expectWithin(what, boundMs, (seed) => {
        const stage = settled(seed);
        const host = (id: string): Host => stage.swarm.hostOf(id)!;
        giveToken(stage, host(holder));
        for (const id of crashed) host(id).crash('fault', false);
        body(host(next)).become({ batteryPercent: 20 });
        return waitOf(stage, host(next), scaled(10_000));
      });
    });

    /** r1 crashes on the pad, where it was alone for `aloneMs`, and r2 then waited for `waitMs`. */
    function crashOnPad(stage: Stage, aloneMs: number, waitMs: number): [Host, Host] {
      const [first, second] = stage.swarm.robots as [Host, Host];
      body(first).become({ batteryPercent: 20 });
      waitOf(stage, first, scaled(5000));
      if (aloneMs > 0) stage.run(aloneMs);
      body(second).become({ batteryPercent: 20 });
      stage.run(waitMs);
      first.crash('fault', false);
      return [first, second];
    }

    test('after a robot crashes on the pad and is declared moved: its lease and one exchange', () => {
      const collisionMs = radio === 'lan' ? 0 : beatMs;
      expectWithin('robot on the pad', leaseMs + 8 * slotMs + collisionMs, (seed) => {
        const stage = settled(seed);
        return waitForPerson(stage, ...crashOnPad(stage, scaled(seed * 130), scaled(400)), leaseMs);
      });
    });

    test('after a docked robot crashes and is declared moved: its docked lease, the time to reconnect, and two mints', () => {
      const mintMs = 2 * slotMs + answersMs;
      const bound = 180_000 + 19 * beatMs + slotMs + 2 * mintMs + 3 * slotMs;
      expectWithin('docked robot', bound, (seed) => {
        const stage = settled(seed, 1);
        return waitForPerson(stage, ...crashOnPad(stage, 0, 10_000 + seed * 100), 180_000);
      });
    });

    test('after a robot crashes on the pad and restarts off it, with no wait for its lease', () => {
      const bound = 6 * slotMs + answersMs;
      expectWithin('robot on the pad that starts again', bound, (seed) => {
        const stage = settled(seed);
        const [first, second] = crashOnPad(stage, 0, scaled(400));
        first.start();
        return waitOf(stage, second, scaled(10_000));
      });
      expect(bound).toBeLessThan(oneElectionMs);
    });
  },
);
