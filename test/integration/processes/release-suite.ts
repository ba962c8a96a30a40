/** Members of a former release and of this one share a pad, whoever leads, and go on with what the other has stored. */

import { cpSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { type Attempt, packAttempt, unpackAttempt } from '../../../src/protocol/index.ts';
import { installMember } from '../../released/install-member.ts';
import type { Release } from '../../released/releases.ts';
import { startMosquitto } from '../../support/mosquitto.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';
import { isLeftOnPad } from './attendant.ts';
import { byTime, FROZEN_ON_PAD, type TraceLine } from './judge.ts';
import { run } from './run.ts';
import { LEASE_MS } from './stepped-robot.ts';
import { type Launch, monoMs, PATIENT, roost, type Swarm, withSwarm } from './swarm.ts';

const scratch = scratchFolder();

/** Starts members with the program of a release. */
export function programOf(release: Release): Launch {
  const folder = mkdtempSync(join(scratch, `${release.name}-`));
  const program = installMember(release, folder);
  return (id, args) => run(id, [process.execPath, program, ...args]);
}

const DOCKED_LEASE_MS = LEASE_MS + 4000;
const OF_STAY: ReadonlySet<string> = new Set(['enter', 'renew', 'exit']);

const isDockedRenewal = ({ event, until, mono }: TraceLine) =>
  event === 'renew' && until! - mono > LEASE_MS;

/** Makes a robot the leader, and waits until everybody was served under it. */
async function lead(swarm: Swarm, robot: string): Promise<void> {
  const client = await swarm.connect();
  let [nextCommandMs, pauseMs] = [0, 500];
  const isLeader = async () => {
    if (swarm.leader() === robot) return true;
    if (monoMs() < nextCommandMs) return false;
    // Each command restarts the election, so a slow machine needs ever longer pauses to finish one.
    await client.publishAsync(`roost/processes/robots/${robot}/cmd/lead`, '{}');
    nextCommandMs = monoMs() + pauseMs;
    pauseMs = Math.min(1.5 * pauseMs, 15_000);
    return false;
  };
  // On a busy machine another robot may take the lead meanwhile.
  do {
    await until(`${robot} leads`, isLeader, swarm.waitTimeoutMs);
    await swarm.entries(1, swarm.busy, swarm.mark());
  } while (swarm.leader() !== robot);
}

/** Freezes a robot while it holds the docked lease, which it then believes in to the end. */
async function freezeDocked(swarm: Swarm, robot: string): Promise<void> {
  const resumeCharge = swarm.holdCharge(robot);
  for (;;) {
    const isIt = (line: TraceLine) => line.from === robot && isDockedRenewal(line);
    await swarm.line(`${robot} has the docked lease`, isIt);
    await swarm.freeze(robot);
    const last = swarm.lines().findLast(({ from, event }) => from === robot && OF_STAY.has(event));
    if (isIt(last!)) return resumeCharge();
    swarm.thaw(robot);
  }
}

/** Waits until the pad reports the frozen robot, after which no other may have entered. */
async function expectClosedBy(swarm: Swarm, robot: string, since: number): Promise<void> {
  await swarm.line(`the pad reports ${robot}`, isLeftOnPad, since);
  const entries = swarm.lines().filter(({ event }) => event === 'enter');
  expect(byTime(entries).at(-1)!.from).toBe(robot);
}

function isAdmitFor(line: TraceLine, use: string): boolean {
  const { sender, message } = line as { sender?: string; message?: Attempt };
  const isFromPeer = line.from === 'r1' && line.event === 'rx' && sender !== 'r1';
  if (!isFromPeer || line.kind !== 'admit') return false;
  // An earlier release records the packed number.
  return (unpackAttempt(packAttempt(message!)).use ?? 'charge') === use;
}

/** Registers the tests of a mixed swarm for each release. */
export function testReleases(releases: readonly Release[]): void {
  test.concurrent.each(releases)(
    'a member of $name joins through the second of two brokers',
    async (release) => {
      const former = programOf(release);
      await withSwarm({ name: `links-${release.name}`, robots: 3, launch }, async (swarm) => {
        const first = await startMosquitto();
        swarm.defer(() => first.dispose());
        const radio = `radio=[{ mqtt: "${first.url}" }, { mqtt: "${swarm.broker.url}" }]`;
        for (const id of swarm.members) swarm.start(id, { set: id === 'r3' ? [] : [radio] });
        await swarm.entries(2, swarm.busy, 0);
        expect(swarm.judge()).toEqual([]);
      });

      function launch(id: string, args: readonly string[]) {
        return (id === 'r3' ? former : roost)(id, args);
      }
    },
  );

  const cases = releases.flatMap((release) =>
    (['controller', 'robots'] as const).map((guard) => ({ name: release.name, release, guard })),
  );

  test.concurrent.each(cases)(
    'members of $name and of this version share a pad through updates and rollbacks, with guard: $guard',
    { timeout: 600_000 },
    async ({ release, guard }) => {
      const former = programOf(release);
      const isFormer = new Set(['r2', 'r5']);
      const settings = [`timing.dockedLeaseMs=${DOCKED_LEASE_MS}`, 'pads.p1.waitUntilClear=true'];
      const set = settings.flatMap((setting) => ['--set', setting]);
      const launch: Launch = (id, args) =>
        (isFormer.has(id) ? former : roost)(id, [...args, ...set]);
      const options = {
        name: 'releases',
        guard,
        chargeMs: 600,
        telemetry: true,
        traceFrames: true,
      };
      await withSwarm({ ...options, launch, timeoutMs: 585_000 }, async (swarm) => {
        const allServed = (robots = swarm.busy) => swarm.entries(1, robots);
        const acceptor = guard === 'controller' ? 'p1' : 'r4';
        if (guard === 'controller') {
          // The others then meet a token that the controller has issued.
          swarm.startAll(['p1', 'r1']);
          await allServed(['r1']);
        }
        swarm.startAll(swarm.members.filter((id) => !swarm.processes.has(id)));
        await lead(swarm, 'r5');

        // An old leader gives a silent robot up after the ordinary lease, and old robots ask to enter.
        const frozen = swarm.mark();
        await freezeDocked(swarm, 'r1');
        await expectClosedBy(swarm, 'r1', frozen);
        swarm.thaw('r1');
        await allServed(['r2', 'r5']);

        await lead(swarm, 'r3');
        const isCharging = ({ from, phase }: TraceLine) => from === 'r2' && phase === 'charging';
        await swarm.line('the old robot r2 is docked', isCharging);
        await swarm.kill('r2');
        // It comes back updated.
        isFormer.delete('r2');
        swarm.start('r2');
        await allServed();

        // An acceptor is rolled back under a docked lease, and must respect what its state says.
        const rolledBack = swarm.mark();
        await freezeDocked(swarm, 'r1');
        await swarm.kill(acceptor);
        isFormer.add(acceptor);
        swarm.start(acceptor);
        await expectClosedBy(swarm, 'r1', rolledBack);
        await swarm.kill('r1');
        isFormer.add('r1');
        swarm.start('r1');
        await lead(swarm, 'r2');

        expect(swarm.judge({ expectedAlarms: FROZEN_ON_PAD })).toEqual([]);
        const files = readdirSync(join(swarm.folder, 'state'));
        expect(files.filter((name) => name.includes('damaged'))).toEqual([]);
      });
    },
  );

  test.concurrent.each(cases)(
    'a robot on standby gives way to a robot of $name, with guard: $guard',
    async ({ release, guard }) => {
      const former = programOf(release);
      const launch: Launch = (id, args) => (id === 'r1' ? roost : former)(id, args);
      const options = {
        name: 'standby',
        robots: 3,
        guard,
        tireless: ['r2', 'r3'],
        traceFrames: true,
      };
      await withSwarm({ ...options, timing: PATIENT, launch }, async (swarm) => {
        const at = (name: string): string => join(swarm.folder, name);
        const motors = readFileSync(
          join(import.meta.dirname, '../../released/programs/generated/motors.py'),
          'utf8',
        );
        writeFileSync(at('motors.py'), motors.replace('else -2', 'else 0'));
        cpSync(join(import.meta.dirname, 'own/job_file.py'), at('job_file.py'));
        writeFileSync(at('job.json'), '{ "activity": "idle" }');
        const board = 'robots.r1.board={ program: [python3, ./job_file.py], leaveMs: 900 }';
        swarm.start('r1', { set: [board] });
        swarm.startAll(swarm.members.filter((id) => id !== 'r1'));

        // The released acceptors admit attempts that are marked with the use of the pad.
        for (const use of ['top-up', 'standby'])
          await swarm.line(`r1 is admitted for ${use}`, (line) => isAdmitFor(line, use), 0);
        const since = swarm.mark();
        await swarm.kill('r2');
        swarm.start('r2', {
          set: ['robots.r2.board={ virtual: { speed: 1, battery: 30 } }'],
        });
        await swarm.entries(1, ['r2'], since);
        expect(swarm.judge({ robots: ['r1', 'r2'] })).toEqual([]);
      });
    },
  );
}
