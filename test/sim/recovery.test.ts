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

function robots({ swarm }: Stage): { first: Host; second: Host; leader: Host } {
  const [first, second] = swarm.robots;
  return { first: first!, second: second!, leader: swarm.robots.at(-1)! };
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
    const worst = (measure: (seed: number) => number): number => Math.max(...seeds.map(measure));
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

    function report(what: string, ms: number, boundMs: number): void {
      if (seeds.length > 1)
        console.log(
          `recovery on ${radio}, ${what}: ${ms.toFixed(0)} ms at most, bound ${boundMs.toFixed(0)} ms`,
        );
    }

    test('after the holder of an idle token crashes', () => {
      const bound = detectionMs + electionMs;
      const ms = worst((seed) => {
        const stage = settled(seed);
        const { first, second } = robots(stage);
        giveToken(stage, first);
        first.crash('fault', false);
        body(second).become({ batteryPercent: 20 });
        return waitOf(stage, second, scaled(10_000));
      });
      report('idle holder', ms, bound);
      expect(ms).toBeLessThanOrEqual(bound);
    });

    test('after the leader crashes with the idle token', () => {
      const bound = detectionMs + electionMs;
      const ms = worst((seed) => {
        const stage = settled(seed);
        const { first, leader } = robots(stage);
        giveToken(stage, leader);
        leader.crash('fault', false);
        body(first).become({ batteryPercent: 20 });
        return waitOf(stage, first, scaled(10_000));
      });
      report('leader that holds', ms, bound);
      expect(ms).toBeLessThanOrEqual(bound);
    });

    test('after the leader crashes without the token, with no wait for an election', () => {
      const ms = worst((seed) => {
        const stage = settled(seed);
        const { first, second, leader } = robots(stage);
        giveToken(stage, first);
        leader.crash('fault', false);
        body(second).become({ batteryPercent: 20 });
        return waitOf(stage, second, scaled(10_000));
      });
      // REQUEST, TOKEN, ENTER, ADMIT; on a network all of them fit one slot.
      const bound = radio === 'lan' ? slotMs : 4 * slotMs;
      report('leader that does not hold', ms, bound);
      expect(ms).toBeLessThanOrEqual(bound);
    });

    test('after the leader and the idle holder crash together', () => {
      const bound = 2 * detectionMs + electionMs;
      const ms = worst((seed) => {
        const stage = settled(seed);
        const { first, second, leader } = robots(stage);
        giveToken(stage, first);
        first.crash('fault', false);
        leader.crash('fault', false);
        body(second).become({ batteryPercent: 20 });
        return waitOf(stage, second, scaled(10_000));
      });
      report('leader and holder', ms, bound);
      expect(ms).toBeLessThanOrEqual(bound);
    });

    test('after a robot crashes on the pad and is declared moved: its lease and one exchange', () => {
      const collisionMs = radio === 'lan' ? 0 : beatMs;
      const bound = leaseMs + 8 * slotMs + collisionMs;
      const ms = worst((seed) => {
        const stage = settled(seed);
        const { first, second } = robots(stage);
        body(first).become({ batteryPercent: 20 });
        waitOf(stage, first, scaled(5000));
        stage.run(scaled(seed * 130));
        body(second).become({ batteryPercent: 20 });
        stage.run(scaled(400));
        first.crash('fault', false);
        return waitForPerson(stage, first, second, leaseMs);
      });
      report('robot on the pad', ms, bound);
      expect(ms).toBeLessThanOrEqual(bound);
    });

    test('after a docked robot crashes and is declared moved: its docked lease, the time to reconnect, and two mints', () => {
      const mintMs = 2 * slotMs + answersMs;
      const bound = 180_000 + 19 * beatMs + slotMs + 2 * mintMs + 3 * slotMs;
      const ms = worst((seed) => {
        const stage = settled(seed, 1);
        const { first, second } = robots(stage);
        body(first).become({ batteryPercent: 20 });
        waitOf(stage, first, scaled(5000));
        body(second).become({ batteryPercent: 20 });
        stage.run(10_000 + seed * 100);
        first.crash('fault', false);
        return waitForPerson(stage, first, second, 180_000);
      });
      report('docked robot', ms, bound);
      expect(ms).toBeLessThanOrEqual(bound);
    });

    test('after the token and the majority are lost: the timeout of the controller', () => {
      const requestMs = 1.25 * (1.5 * beatMs + 4 * answersMs);
      const bound = 20 * beatMs + 8 * answersMs + requestMs + 3 * slotMs;
      const ms = worst((seed) => {
        const stage = settled(seed);
        const { first, second } = robots(stage);
        giveToken(stage, first);
        for (const robot of stage.swarm.robots) if (robot !== second) robot.crash('fault', false);
        body(second).become({ batteryPercent: 20 });
        return waitOf(stage, second, scaled(10_000));
      });
      report('token and majority', ms, bound);
      expect(ms).toBeLessThanOrEqual(bound);
    });

    test('after a robot crashes on the pad and restarts off it, with no wait for its lease', () => {
      const bound = 6 * slotMs + answersMs;
      const ms = worst((seed) => {
        const stage = settled(seed);
        const { first, second } = robots(stage);
        body(first).become({ batteryPercent: 20 });
        waitOf(stage, first, scaled(5000));
        body(second).become({ batteryPercent: 20 });
        stage.run(scaled(400));
        first.crash('fault', false);
        first.start();
        return waitOf(stage, second, scaled(10_000));
      });
      report('robot on the pad that starts again', ms, bound);
      expect(ms).toBeLessThanOrEqual(bound);
      expect(bound).toBeLessThan(detectionMs + electionMs);
    });
  },
);
