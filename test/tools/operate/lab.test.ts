/** `--all`, `--moved`, `acknowledge` and display names, against scripted members. */

import { describe, expect, test } from 'vitest';
import { QuirkyBroker } from '../../support/quirky-broker.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { absentBroker, linkSwarm } from '../link-swarm.ts';

const scratch = scratchFolder();

async function openLab() {
  const broker = await QuirkyBroker.start();
  const sent: string[] = [];
  const answers: Record<string, object | null> = {};
  broker.onPublish = (topic, payload) => {
    const [, id] = /\/([\w-]+)\/cmd\/\w+$/.exec(topic) ?? [];
    if (id === undefined) return;
    const { transaction, moved } = JSON.parse(String(payload));
    sent.push(moved ? `${id} moved ${moved}` : topic.endsWith('/enable') ? `${id} enable` : id);
    const refuses = disabled.has(id) && topic.endsWith('/resume');
    const answer = refuses ? { status: 'error', error: `${id} is disabled` } : answers[id];
    if (answer !== null)
      broker.publish(`${topic}/reply`, JSON.stringify({ status: 'ok', ...answer, transaction }));
  };
  const disabled = new Set<string>();
  const report = (id: string, availability: string, state: object = {}) => {
    if ('disabled' in state) disabled.add(id);
    const base = `roost/lab/${id.startsWith('r') ? 'robots' : 'pads'}/${id}`;
    broker.publish(`${base}/availability`, availability, true);
    broker.publish(`${base}/state`, JSON.stringify({ t: Date.now(), ...state }), true);
  };
  for (const id of ['r1', 'r2', 'r3', 'p1', 'p2']) report(id, 'online', { leader: 'r3', epoch: 1 });
  const link = { mqtt: broker.url };
  const board = { virtual: { speed: 60 } };
  const swarm = linkSwarm(scratch, link, {
    swarm: 'lab',
    telemetry: link,
    robots: [
      { id: 'r1', name: 'Rosie', board },
      { ids: 'r2..3', board },
    ],
    pads: [{ ids: 'p1..2', board: 'virtual', through: ['way'] }],
    corridors: [{ id: 'way' }],
  });
  const roost = (line: string, patience = '1min') =>
    swarm.roost(...line.split(' '), '--patience', patience);
  const alarms = async () => JSON.parse((await swarm.roost('top', '--json')).stdout).alarms;
  return { broker, sent, answers, report, roost, alarms };
}

test('a command accepts a display name, and suggests one for a typo', async () => {
  const { roost, sent } = await openLab();
  expect((await roost('charge rosie')).stdout).toMatch(/^Rosie \(r1\) will/);
  expect(await roost('charge Rosy')).toMatchObject({
    code: 3,
    stderr: expect.stringContaining("'Rosie'"),
  });
  expect(sent).toEqual(['r1']);
});

test.each([
  'hold',
  'hold r1 --all',
  'resume r1 --without r2',
  'release --all',
  'charge p1 --to 80',
  'charge r1 --to 0.8',
  'charge --all --by 2020-01-01T07:00',
  'disable p1',
  'acknowledge way',
])('%s is a usage error', async (line) => {
  expect((await (await openLab()).roost(line)).code).toBe(2);
});

test.each(['hold --all', 'acknowledge r1'])('%s exits with 4 without a broker', async (line) => {
  const { roost } = await openLab();
  expect((await roost(`${line} --set telemetry.mqtt=${await absentBroker()}`)).code).toBe(4);
});

test('releasing a pad warns that a robot with a fault keeps blocking it', async () => {
  const { roost, report } = await openLab();
  report('r2', 'online', { phase: 'fault', fault: 'stuck', place: 'away' });
  expect(await roost('release p1')).toMatchObject({ code: 0, stderr: '' });
  report('r2', 'online', { phase: 'fault', fault: 'stuck', place: 'leaving' });
  expect(await roost('release p1')).toMatchObject({
    code: 0,
    stderr: expect.stringContaining('roost release p1 --moved r2'),
  });
});

describe('the release of a pad', () => {
  const CURRENT = { software: { version: '0.8.0' } };
  /** r1 has the lease, and r2 is left in the record. */
  const CROWDED = {
    ...CURRENT,
    pads: [{ pad: 'p1', lease: 'r1', cleared: [] }],
    alarm: 'left',
    alarms: [{ code: 'robot-left-on-pad', robot: 'r2' }],
  };

  async function openCrowdedLab(pad: object = CROWDED) {
    const lab = await openLab();
    for (const id of ['r1', 'r2']) lab.report(id, 'offline');
    lab.report('p1', 'online', pad);
    return lab;
  }

  test('with --moved names only that robot', async () => {
    const { roost, sent } = await openCrowdedLab();
    const { code, stdout } = await roost('release p1 --moved Rosie --json');
    expect([code, JSON.parse(stdout).moved, sent]).toEqual([0, ['r1'], ['p1 moved r1']]);
  });

  test('with --moved needs no confirmation for a robot that claims to be charging', async () => {
    const { roost, report, sent } = await openLab();
    report('p1', 'online', CURRENT);
    report('r1', 'online', { phase: 'charging' });
    expect([(await roost('release p1 --moved r1')).code, sent]).toEqual([0, ['p1 moved r1']]);
  });

  test.each(['release p1', 'release p1 --yes'])('%s names no robot, and the fix', async (line) => {
    const { roost, sent } = await openCrowdedLab();
    const { stderr } = await roost(line);
    expect([sent, stderr]).toEqual([['p1'], expect.stringMatching(/stays closed.*--moved r1/)]);
  });

  test('is not sent to a pad of 0.7.0, which would clear the robots', async () => {
    const { roost, sent } = await openCrowdedLab({ ...CROWDED, software: { version: '0.7.0' } });
    const { code, stderr } = await roost('release p1');
    expect([code, sent, stderr]).toEqual([
      3,
      [],
      expect.stringMatching(/stays closed.*--moved r2/),
    ]);
  });
});

describe('--all', () => {
  test('holds robots before pads, resumes pads first, and can keep an earlier hold', async () => {
    const { roost, sent, report } = await openLab();
    report('r1', 'online', { held: true });
    expect(await roost('hold --all')).toMatchObject({
      code: 0,
      stdout: 'On hold: Rosie (r1), r2, r3, p1, p2\n',
      stderr: expect.stringContaining('resume --all --without r1'),
    });
    await roost('resume --all --without Rosie --without p2');
    expect(sent.join(' ')).toBe('r1 r2 r3 p1 p2 p1 r2 r3');
  });

  test('continues past members that are offline or refuse, and names them', async () => {
    const { roost, report, answers } = await openLab();
    report('r1', 'offline');
    answers.r2 = { status: 'error', error: 'REASON' };
    const { code, stdout, stderr } = await roost('hold --all');
    expect([code, stdout]).toEqual([4, 'On hold: r3, p1, p2\n']);
    expect(stderr).toMatch(
      /r1 is offline.*r2 refused: REASON.*not confirmed by Rosie \(r1\), r2;/s,
    );
  });

  test('reports a member that does not answer', async () => {
    const { roost, answers } = await openLab();
    answers.r2 = null;
    const { code, stdout } = await roost('hold --all --json', '50ms');
    expect(code).toBe(5);
    expect(JSON.parse(stdout).members[1]).toMatchObject({ id: 'r2', outcome: 'no-answer' });
  });

  test('succeeds without acknowledged and retired members', async () => {
    const { roost, report } = await openLab();
    for (const id of ['r1', 'p2']) report(id, 'offline');
    for (const id of ['r2', 'r3']) report(id, 'online', { roster: { retired: ['p2'] } });
    await roost('acknowledge r1');
    expect(await roost('hold --all')).toMatchObject({
      code: 0,
      stderr: expect.stringContaining('skipped Rosie'),
    });
  });
});

test('only a resume that names a disabled robot ends that, and --all succeeds without it', async () => {
  const { roost, report, sent } = await openLab();
  report('r1', 'online', { held: true, disabled: true });
  expect(await roost('resume --all')).toMatchObject({
    code: 0,
    stdout: 'Resumed: p1, p2, r2, r3\n',
    stderr: expect.stringContaining('roost resume r1'),
  });
  expect((await roost('resume Rosie')).code).toBe(0);
  expect(sent.filter((line) => line.startsWith('r1'))).toEqual(['r1 enable']);
});

describe('acknowledge', () => {
  test("clears the alarm until the robot fails again, even if the robot's clock is ahead", async () => {
    const { roost, report, alarms } = await openLab();
    report('r1', 'offline', { t: Date.now() + 86_400_000 });
    expect((await roost('acknowledge Rosie')).code).toBe(0);
    expect(await alarms()).toEqual([]);
    report('r1', 'offline');
    expect(await alarms()).toMatchObject([{ code: 'member-offline', member: 'r1' }]);
  });

  test('refuses a running member, and prints the fix for its alarm', async () => {
    const { roost, report } = await openLab();
    report('r1', 'online', { fault: 'stuck' });
    expect(await roost('acknowledge r1')).toMatchObject({
      code: 3,
      stderr: expect.stringContaining('roost resume r1'),
    });
  });

  test('points to a pad that still waits for the robot', async () => {
    const { roost, report } = await openLab();
    report('r1', 'offline');
    report('p1', 'online', { alarm: 'left', alarms: [{ code: 'robot-left-on-pad', robot: 'r1' }] });
    expect(await roost('acknowledge r1')).toMatchObject({
      code: 0,
      stderr: expect.stringContaining('roost release p1'),
    });
  });

  test('fails if the broker drops the message', async () => {
    const { roost, report, broker } = await openLab();
    report('r1', 'offline');
    broker.quirks = { maxPayloadBytes: 10 };
    expect((await roost('acknowledge r1', '50ms')).code).toBe(5);
  });
});

describe('park', () => {
  test.each(['park r2', 'park --all'])(
    '%s goes only to robots, and warns of nothing',
    async (line) => {
      const { roost, sent } = await openLab();
      expect(await roost(line)).toMatchObject({ code: 0, stderr: '' });
      expect(sent).toEqual(line === 'park r2' ? ['r2'] : ['r1', 'r2', 'r3']);
    },
  );

  test.each(['park r1', 'park --all'])('%s names the holds that prevent charging', async (line) => {
    const { roost, report } = await openLab();
    report('r1', 'online', { held: true });
    report('p2', 'online', { phase: 'held', pads: [{ pad: 'p2', service: 'held', lease: null }] });
    const { code, stdout, stderr } = await roost(line);
    expect(code).toBe(0);
    expect(
      stdout + stderr.replace(/\S*\/roost /g, 'roost ').replace(/ -c \S+/g, ''),
    ).toMatchSnapshot();
  });

  test('a pad is a usage error, and an offline robot is unreachable', async () => {
    const { roost, report, sent } = await openLab();
    report('r2', 'offline');
    expect(await roost('park p1')).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('hold p1'),
    });
    expect(await roost('park r2')).toMatchObject({
      code: 4,
      stderr: expect.stringContaining('r2 is offline'),
    });
    expect(sent).toEqual([]);
  });

  test("passes on one robot's refusal, and still commands the others", async () => {
    const { roost, answers } = await openLab();
    const error = 'unknown command; this member may need an update';
    answers.r2 = { status: 'error', error };
    expect(await roost('park --all')).toMatchObject({
      code: 3,
      stdout: 'Parked: Rosie (r1), r3\n',
      stderr: expect.stringContaining(error),
    });
  });
});

test("a command that a robot cannot obey keeps its exit code, and its fix has the user's options", async () => {
  const { roost, report } = await openLab();
  for (const pad of ['p1', 'p2'])
    report(pad, 'online', { pads: [{ pad, service: 'held', lease: null }] });
  const { code, stdout } = await roost('charge r2 --json --set swarm=lab');
  expect({ code, ...JSON.parse(stdout) }).toMatchObject({
    code: 0,
    ok: true,
    warning: expect.stringMatching(/"roost resume p1 .*--set swarm=lab"/),
  });
  expect(await roost('resume --all')).toMatchObject({ code: 0, stderr: '' });
});
