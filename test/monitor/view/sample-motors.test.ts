/** The visits of the sample motors must not become the ETA of real robots. */
import { expect, test } from 'vitest';
import { Ingest } from '../../../monitor/ingest/ingest.ts';
import { SwarmFold } from '../../../monitor/view/fold.ts';
import { Operator } from '../../firmware/member/operator.ts';
import { ScriptedProgram } from '../../firmware/member/scripted-program.ts';
import { MINUTE_MS, type VirtualSwarm, withSwarm } from '../../firmware/member/virtual-swarm.ts';
import type { SentState } from '../../support/states.ts';
import { OPTIONS, START_MS, Stage } from './stage.ts';

const MARKED = { pointMs: 50, extraFields: { roostSimulated: true } };
/** A charge takes 17 minutes. */
const REAL = { pointMs: 18_000, extraFields: {}, battery: 33 };

/** Returns a function that gives the monitor's ETA of r2. */
function monitor(swarm: VirtualSwarm) {
  const ingest = new Ingest({ swarm: 'virtual' });
  const fold = new SwarmFold({ ...OPTIONS, swarm: 'virtual', expected: [] });
  swarm.broker.openLink('monitor', {
    url: '',
    clientName: 'monitor',
    backlogBytes: 0,
    topics: ingest.topics,
    onUp: () => fold.setBroker(true, null, START_MS),
    onDown() {},
    onMessage(topic, payload) {
      const telemetry = ingest.take(topic, payload, false);
      if (telemetry) fold.take(telemetry, START_MS + swarm.nowMs);
    },
  });
  return () => {
    fold.tick(START_MS + swarm.nowMs);
    return fold.view().robots.r2!.wait!.expectedMs;
  };
}

test.each([
  ['marked motors', 'program', MARKED],
  ['marked motors', 'member', MARKED],
  ['unmarked motors', 'program', { pointMs: 50 }],
  ['unmarked motors', 'member', { pointMs: 50 }],
])(
  'after %s and a restart of the %s, the ETA is unknown and then right',
  async (_, restart, motors) => {
    const r1 = Object.assign(new ScriptedProgram(), motors);
    const r2 = Object.assign(new ScriptedProgram(), motors);
    const options = {
      batteries: [50, 50],
      bodies: { r1: r1.makeBody, r2: r2.makeBody },
      set: ['r1', 'r2'].map((id) => `robots.${id}.board={ socket: ./program.sock, leaveMs: 1500 }`),
      telemetry: true,
      expectedAlarms: ['program-unavailable'] as const,
    };
    await withSwarm(options, async (swarm) => {
      const etaMs = monitor(swarm);
      await swarm.startAll();
      await swarm.run(2 * MINUTE_MS);
      await swarm.until('both work', () =>
        swarm.robots.every((id) => swarm.status(id).phase === 'working'),
      );
      // r2 keeps its sample, but does not run empty while it waits.
      Object.assign(r2, { pointMs: REAL.pointMs, battery: 70 });
      Object.assign(r1, REAL);
      if (restart === 'program') r1.restart();
      else {
        swarm.crash('r1');
        await swarm.start('r1');
      }
      await swarm.nextCharge(['r1']);
      await new Operator(swarm).command('r2', 'charge');
      await swarm.run(500);
      expect(etaMs()).toBeNull();
      await swarm.run(3 * MINUTE_MS);
      const expectedAtMs = swarm.nowMs + etaMs()!;
      await swarm.eachEnters(['r2']);
      expect(Math.abs(swarm.nowMs - expectedAtMs)).toBeLessThan(MINUTE_MS);
    });
  },
);

const LEARNED = { chargeSeconds: 200 };
const PROGRAM_ENDED = { fault: 'the program has exited', faultCode: 'program-unavailable' };

// biome-ignore format: one case per line
test.each<[number, string, number | null, SentState, (stage: Stage) => unknown]>([
  [10, 'no change', 10_000, {}, () => {}],
  [10, 'a boot event', null, {}, (stage) => stage.event('r1', 'boot', { boot: 2 })],
  [10, 'a restart that only a retained state shows', null, {}, (stage) => stage.state('r1', { boot: 2 }, true)],
  [10, 'a restart of the program', null, {}, (stage) => stage.state('r1', PROGRAM_ENDED).state('r1', {})],
  [100, 'a restart', 100_000, LEARNED, (stage) => stage.state('r1', { ...LEARNED, boot: 2 })],
  [100, 'the loss of its learned times', null, LEARNED, (stage) => stage.state('r1', { boot: 1 })],
])("after the occupant's stay of %i s and %s, the ETA is %s", (seconds, _, etaMs, state, change) => {
  const stage = afterStay(seconds, state);
  change(stage);
  expect(etaBehind('r1', stage)).toBe(etaMs);
});

test.each([
  [undefined, null],
  [1800, null],
  [20, 10_000],
])(
  "another robot's stay of 10 s gives an occupant with chargeSeconds %s the ETA %s",
  (chargeSeconds, etaMs) => {
    const stage = afterStay(10, {}).state('r3', chargeSeconds ? { chargeSeconds } : {});
    expect(etaBehind('r3', stage)).toBe(etaMs);
  },
);

function afterStay(seconds: number, state: SentState): Stage {
  const stage = new Stage({ silentAfterMs: 10 * MINUTE_MS }).online('r1', 'r2', 'r3', 'p1');
  stage.state('r1', { boot: 1, ...state }).enter('r1', 'p1', [1, 1], 200);
  return stage.at(seconds).event('r1', 'exit', { pad: 'p1', fence: [1, 1], reason: 'done' });
}

function etaBehind(occupant: string, stage: Stage): number | null {
  stage.enter(occupant, 'p1', [1, 2]).event('r2', 'request', { pad: 'p1', urgency: 0 });
  return stage.view.robots.r2!.wait!.expectedMs;
}
