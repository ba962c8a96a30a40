/** Each event that makes a robot imperfect, at real-life durations and with default settings. */
import { describe, expect, test } from 'vitest';
import { nodeCrypto } from '../../firmware/platform/crypto.ts';
import { mixScenario } from '../../sim/campaign/mix.ts';
import { asScript } from '../../sim/campaign/shrink.ts';
import {
  ALL_FAULTS,
  faultsOf,
  isImperfection,
  type ScenarioEvent,
} from '../../sim/faults/faults.ts';
import { parseScenario } from '../../sim/file/read.ts';
import { run } from '../../sim/run/run.ts';
import { scenarioWith } from '../../sim/scenario/defaults.ts';
import { robotBodyOf } from '../../sim/world/body.ts';
import type { Observer } from '../../sim/world/observer.ts';
import type { BodyReport } from '../../src/roles/body.ts';

const SEED = 5;

/** What one robot did after the batteries were made low. */
interface Log {
  readonly commands: string[];
  readonly reports: BodyReport[];
  readonly alarms: string[];
  /** The true level at each report. */
  readonly levels: number[];
  /** The reason for leaving, and the true level then. */
  readonly exits: { readonly reason: string; readonly percent: number }[];
}

/**
 * Two robots and a pad without a contact sensor. Both get low batteries at 10 s. With this seed
 * r1 (`first`) then drives for about 30 s and charges for half an hour, while r2 (`second`) waits.
 */
function play(events: readonly string[], forText: string): { first: Log; second: Log } {
  const script = ['at: 1s, remove-sensor: p1', 'at: 10s, heal: all', 'at: 11s, remove-sensor: p1'];
  const lines = [...script, ...events].map((event) => `  - { ${event} }`).join('\n');
  const text = `seed: ${SEED}\nrobots: 2\nspeed: 1\nfor: ${forText}\nscript:\n${lines}\n`;
  const logs = [0, 1].map(
    (): Log => ({ commands: [], reports: [], alarms: [], levels: [], exits: [] }),
  );
  const observer: Observer = {
    onDrive: ({ index }, command) => logs[index]!.commands.push(command.do),
    onReport(host, report) {
      logs[host.index]!.reports.push(report);
      logs[host.index]!.levels.push(robotBodyOf(host)!.batteryPercent!);
    },
    onEvent(host, event) {
      if (event.event === 'alarm') logs[host.index]?.alarms.push(event.reason);
      if (event.event !== 'exit') return;
      const percent = robotBodyOf(host)!.batteryPercent!;
      logs[host.index]!.exits.push({ reason: event.reason, percent });
    },
  };
  const scenario = parseScenario(text, 'imperfect.yaml');
  const { failure } = run(scenario, { crypto: nodeCrypto, observe: () => [observer] });
  expect(failure).toBeNull();
  return { first: logs[0]!, second: logs[1]! };
}

const CHARGED = { reason: 'done', percent: expect.toSatisfy((percent) => percent >= 89) };

const reasons = ({ exits }: Log): string[] => exits.map(({ reason }) => reason);
const count = ({ commands }: Log, command: string): number =>
  commands.filter((each) => each === command).length;
const hasDocked = ({ reports }: Log): boolean => reports.some(({ place }) => place === 'docked');
const naming = (robot: string) => expect.stringMatching(new RegExp(`\\b${robot}\\b`));

test('without defects r1 charges first, and r2 after it', () => {
  const { first, second } = play([], '45m');
  expect(first.exits).toEqual([CHARGED]);
  expect(second.commands.at(-1)).toBe('approach');
  expect([...first.alarms, ...second.alarms]).toEqual([]);
});

describe('a robot that does not obey', () => {
  test('stick: it is called off and named, and the next one docks', () => {
    const { first, second } = play(['at: 20s, stick: r1'], '15m');
    expect(reasons(first)).toEqual(['timed-out']);
    expect(first.alarms).toEqual([naming('r1')]);
    expect([hasDocked(first), hasDocked(second)]).toEqual([false, true]);
  });

  test('stick: a flickering dock signal does not extend its deadline', () => {
    const flickers = [4, 8, 12].map((minute) => `at: ${minute}m, flicker-dock: r1, for: 300ms`);
    const { first, second } = play(['at: 20s, stick: r1', ...flickers], '15m');
    expect(reasons(first)).toEqual(['timed-out']);
    expect(hasDocked(second)).toBe(true);
  });

  test('stick in both directions: the next one waits until it has come free', () => {
    const events = ['at: 5m, stick: r1, both: true, for: 45m'];
    const stuck = play(events, '49m');
    expect(stuck.first.alarms).toEqual([naming('r1')]);
    expect(count(stuck.second, 'approach')).toBe(0);
    expect(hasDocked(play(events, '52m').second)).toBe(true);
  });

  test('ignore-leave: the command is repeated until it leaves', () => {
    const { first, second } = play(['at: 5m, ignore-leave: r1, count: 3'], '45m');
    expect(count(first, 'leave')).toBeGreaterThanOrEqual(4);
    expect(first.alarms).toEqual([naming('r1')]);
    expect(hasDocked(second)).toBe(true);
  });

  test('ignore-stop: it keeps working, and drains its battery', () => {
    const blank = 'at: 40m, blank-gauge: r1, for: 30m';
    const stopped = play([blank], '71m').first;
    const ignoring = play(['at: 39m, ignore-stop: r1', blank], '71m').first;
    expect(ignoring.commands).toContain('stop');
    expect(ignoring.levels.at(-1)).toBeLessThan(stopped.levels.at(-1)! - 10);
  });

  test('misalign: it gives way after three misses, and charges once it is fixed', () => {
    const { first, second } = play(['at: 12s, misalign: r1, for: 10m'], '90m');
    expect(first.exits).toEqual([{ reason: 'missed-dock', percent: expect.any(Number) }, CHARGED]);
    expect(second.exits).toEqual([CHARGED]);
  });
});

describe('a robot that moves on its own', () => {
  test('self-dock: it is turned back before it reaches an occupied pad', () => {
    const { first, second } = play(['at: 45m, self-dock: r1, pad: p1'], '47m');
    expect(first.reports.slice(-5).map(({ place }) => place)).toContain('approaching');
    expect(count(first, 'leave')).toBe(2);
    expect(second.exits).toEqual([]);
  });

  test.each([true, false])('put-on-pad, named: %s: the robot on its way is called off', (named) => {
    const { first, second } = play([`at: 20s, put-on-pad: r2, pad: p1, named: ${named}`], '45m');
    expect(reasons(first)[0]).toBe('pad-occupied');
    expect(second.exits).toEqual([CHARGED]);
    expect(second.reports.map(({ place }) => place)).not.toContain('approaching');
  });

  test('drive-off: it returns, and finishes its charge', () => {
    const { first } = play(['at: 5m, drive-off: r1'], '45m');
    expect(count(first, 'approach')).toBe(2);
    expect(first.exits).toEqual([CHARGED]);
  });
});

describe('a robot that misreports', () => {
  test.each([
    ['flicker-dock: r1, for: 300ms', { place: 'away' }],
    ['flicker-charging: r1, for: 300ms', { place: 'docked', charging: false }],
    ['offset-gauge: r1, by: 60, for: 2s', { batteryPercent: 100 }],
    ['offset-gauge: r1, by: -60, for: 2s', { batteryPercent: 1 }],
    ['blank-gauge: r1, for: 2s', { batteryPercent: null, alarm: null }],
    ['drive-fault: r1, for: 2s', { fault: expect.any(String) }],
  ])('%s: the charge continues', (event, report) => {
    const { first } = play([`at: 10m, ${event}`], '45m');
    const onPad = first.reports.slice(
      first.reports.findIndex(({ place }) => place === 'docked'),
      -20,
    );
    expect(onPad).toContainEqual(expect.objectContaining(report));
    expect(count(first, 'approach')).toBe(1);
    expect(first.exits).toEqual([CHARGED]);
  });

  test('jump-gauge: it is named, and does not hop', () => {
    const { first } = play(['at: 12s, jump-gauge: r1, by: 60'], '100m');
    expect(first.alarms).toContainEqual(naming('r1'));
    expect(first.exits.length).toBeLessThanOrEqual(2);
    expect(first.exits.at(-1)!.percent).toBeGreaterThan(62);
  });

  test('jump-gauge: a gauge that has stopped jumping gives full charges again', () => {
    const { first } = play(['at: 12s, jump-gauge: r1, by: 60, for: 5m'], '80m');
    expect(reasons(first)).not.toContain('no-charge');
    expect(first.exits.at(-1)).toEqual(CHARGED);
  });

  test('jump-gauge: the charge continues when the jump ends on the pad', () => {
    const { first } = play(['at: 12s, jump-gauge: r1, by: 60, for: 35m'], '80m');
    expect(first.exits.at(-1)).toEqual(CHARGED);
  });

  test('freeze-gauge: it is named before its battery is empty', () => {
    const { first } = play(['at: 60m, freeze-gauge: r1'], '140m');
    expect(first.alarms).toEqual([naming('r1')]);
  });

  test('blank-gauge: it stops for as long as the level is unknown', () => {
    const { first } = play(['at: 50m, blank-gauge: r1'], '60m');
    expect(first.commands.at(-1)).toBe('stop');
    expect(first.alarms).toHaveLength(1);
  });

  test('pause-charge: it reports no charge after a missed docking either', () => {
    const events = ['at: 12s, pause-charge: r1, how: alarm', 'at: 12s, miss-dock: r1'];
    const { first } = play([...events, 'at: 50s, put-on-pad: r1, pad: p1'], '2m');
    expect(hasDocked(first)).toBe(true);
    expect(first.reports.filter(({ charging }) => charging)).toEqual([]);
  });

  test('pause-charge, silent: a long pause looks like a slip, so it docks again and returns', () => {
    const { first, second } = play(['at: 8m, pause-charge: r1, how: silent, for: 20m'], '105m');
    expect(first.exits).toMatchObject([{ reason: 'slipped' }, { reason: 'paused' }, CHARGED]);
    expect(second.exits).toEqual([CHARGED]);
  });

  test.each(['paused', 'alarm'])('pause-charge, %s: it makes room and returns', (how) => {
    const { first, second } = play([`at: 8m, pause-charge: r1, how: ${how}, for: 20m`], '90m');
    expect(first.exits).toEqual([{ reason: 'paused', percent: expect.any(Number) }, CHARGED]);
    expect(first.alarms.filter((alarm) => alarm.includes('p1'))).toEqual([]);
    expect(second.exits).toEqual([CHARGED]);
  });
});

describe('--faults bodies', () => {
  const scenarioOf = (seed: number, names: Parameters<typeof faultsOf>[0]) =>
    mixScenario(scenarioWith({ faults: faultsOf(names), forMs: 240_000 }), seed, new Set());

  test('is not part of all', () => {
    expect(ALL_FAULTS).not.toContain('bodies');
  });

  test.each([2, 4])('seed %i violates no guarantee, with or without the other faults', (seed) => {
    for (const names of [['bodies'], ['all', 'bodies']] as const)
      expect(run(scenarioOf(seed, names), { crypto: nodeCrypto }).failure).toBeNull();
  });

  test('mixes its events, and the written script repeats the run', () => {
    const scenario = { ...scenarioOf(5, ['bodies']), speed: 600, forMs: 180_000 };
    const events: ScenarioEvent[] = [];
    const drawn = run(scenario, { crypto: nodeCrypto, onDecision: (event) => events.push(event) });
    expect(
      new Set(events.map((event) => event.do).filter(isImperfection)).size,
    ).toBeGreaterThanOrEqual(15);
    const written = run(asScript(scenario, events), { crypto: nodeCrypto });
    expect(written.traceHash).toBe(drawn.traceHash);
  });
});
