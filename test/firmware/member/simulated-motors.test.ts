/** What a robot has learned from simulated motors ends with them, and real rates last. */
import { expect, test } from 'vitest';
import { nodeCrypto } from '../../../firmware/platform/crypto.ts';
import { Estimator } from '../../../src/roles/battery/estimator.ts';
import { encodeLearned } from '../../../src/runtime/battery-file.ts';
import { ScriptedProgram } from './scripted-program.ts';
import { type VirtualSwarm, withSwarm } from './virtual-swarm.ts';

const OWN = ['robots.r1.board={ socket: ./program.sock, leaveMs: 1500 }'];
const REAL = { pointMs: 2000, extraFields: {} };
const MARKED = { pointMs: 500, extraFields: { roostSimulated: true } };
const RELEASED_SAMPLE = { pointMs: 50, extraFields: {} };

type Scenario = (swarm: VirtualSwarm, program: ScriptedProgram) => Promise<void>;

const chargeSeconds = (swarm: VirtualSwarm) => swarm.status('r1').chargeSeconds;

async function charge(swarm: VirtualSwarm): Promise<void> {
  await swarm.released(await swarm.nextCharge());
  await swarm.until('the rate is known', () => chargeSeconds(swarm) !== undefined);
  await swarm.run(1050);
}

async function afterCharge(motors: typeof REAL, scenario: Scenario, set = OWN): Promise<void> {
  const program = Object.assign(new ScriptedProgram(), motors);
  const expectedAlarms = ['program-unavailable'] as const;
  const bodies = { r1: program.makeBody };
  await withSwarm({ batteries: [50], bodies, set, expectedAlarms }, async (swarm) => {
    await swarm.startAll();
    await charge(swarm);
    Object.assign(program, REAL);
    await scenario(swarm, program);
  });
}

const RESTARTS = {
  async member(swarm) {
    swarm.crash('r1');
    await swarm.start('r1', OWN);
  },
  async program(swarm, program) {
    program.restart();
    await swarm.run(1000);
  },
} satisfies Record<string, Scenario>;

for (const [name, restart] of Object.entries(RESTARTS)) {
  test.each([MARKED, RELEASED_SAMPLE])(
    `the rates of %j end when the ${name} restarts with real motors`,
    (motors) =>
      afterCharge(motors, async (swarm, program) => {
        await restart(swarm, program);
        expect(chargeSeconds(swarm)).toBeUndefined();
        await charge(swarm);
        await RESTARTS.member(swarm);
        expect(chargeSeconds(swarm)).toBeCloseTo(200, -1);
      }),
  );

  test(`real rates last when the ${name} restarts`, () =>
    afterCharge(REAL, async (swarm, program) => {
      await restart(swarm, program);
      expect(chargeSeconds(swarm)).toBeCloseTo(200, -1);
    }));
}

test('real hardware ignores the rates that were saved with board: virtual', async () => {
  const scenario: Scenario = async (swarm) => {
    await RESTARTS.member(swarm);
    expect(chargeSeconds(swarm)).toBeUndefined();
  };
  await afterCharge(REAL, scenario, []);
});

test('a robot ignores the file that an earlier release learned from its sample', () =>
  afterCharge(REAL, async (swarm) => {
    const { files } = swarm.machine('r1');
    const path = [...files.keys()].find((name) => name.endsWith('r1.battery'))!;
    const pointMs = { working: 501, charging: 51, 'charging/4': 50 };
    const learned = { ...new Estimator(50, 0).learned, pointMs };
    files.set(path, Buffer.from(encodeLearned(nodeCrypto, learned)));
    await RESTARTS.member(swarm);
    expect(chargeSeconds(swarm)).toBeUndefined();
  }));

test('real motors that are still marked as simulated charge, with a warning', () =>
  afterCharge({ ...MARKED, pointMs: 2000 }, async (swarm) => {
    expect(swarm.log.filter(({ message }) => message.includes('SIMULATED'))).toHaveLength(1);
  }));
