// Cuts the power of each computer of an installation with two docks. The swarm file is the one that
// `roost init` writes, with notifications turned on. The tests of a site run in order.

import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, test } from 'vitest';
import type { Row } from '../../../tools/doctor/row.ts';
import { messagesIn, ntfyProgram } from '../../support/ntfy.ts';
import { poll } from './poll.ts';
import { ADDRESSES, type BoardId, useSite } from './site.ts';
import { expectTurns, prolong, recordCharges, visitsOf } from './site-charges.ts';
import { expectHealthy, linksIn } from './site-monitor.ts';

const NTFY = `${ADDRESSES.computer}:2586`;
const MINUTE_MS = 60_000;

describe.each([
  ['two', ['r1', 'r2']],
  ['three', ['r1', 'r2', 'r3']],
] as [string, BoardId[]][])('%s robots', (_count, robots) => {
  const site = useSite('trixie');
  let link: string;

  /** What the owner's phone has shown, and with `&sched=1` also what it will show. */
  async function messages(query = '') {
    const topic = site.read('notify.url').split('?')[0];
    return messagesIn((await site.run(`curl -fsS '${topic}/json?poll=1${query}'`)).stdout);
  }

  async function switchOn(...ids: BoardId[]): Promise<void> {
    for (const id of ids) await site.board(id).boot();
    await expectTurns(site, ...robots);
    await expectHealthy(site, link, ...robots);
    await poll('doctor confirms every mandate', async () => {
      const rows: Row[] = JSON.parse((await site.exec('roost doctor --json')).stdout).rows;
      const mandates = rows.filter(({ check }) => check === 'without hub');
      return mandates.length > 0 && mandates.every(({ status }) => status === 'ok');
    });
  }

  /** ntfy holds the message, which only the hub could postpone or cancel. */
  async function switchOffHub(): Promise<void> {
    await site.board('p1').powerCut();
    const last = (await messages('&sched=1')).findLast(({ sequence_id }) => sequence_id);
    expect(last?.message).toMatch(/hub p1/);
    expect(last!.time * 1000).toBeGreaterThan(Date.now());
    expect(last!.time * 1000).toBeLessThanOrEqual(Date.now() + 30 * MINUTE_MS);
  }

  async function switchOffWhileAway(id: BoardId): Promise<void> {
    const proceed = await prolong(site, id, 'work');
    const known = (await messages()).length;
    await site.board(id).powerCut();
    proceed();
    await poll(`the owner is notified that ${id} is offline`, async () =>
      (await messages()).slice(known).some(({ title }) => title?.includes(id)),
    );
  }

  async function nextVisit(id: BoardId, action: () => Promise<void>) {
    const known = visitsOf(site, id).length;
    await action();
    await poll(`${id} leaves its dock`, () => visitsOf(site, id).length > known);
    return visitsOf(site, id)[known]!;
  }

  /** Switches the hub off while r1 has the last dock. Returns the docks that the others then use. */
  async function expectHandover(waiting: BoardId[]): Promise<Set<string | null>> {
    const proceed = await prolong(site, 'r1', 'charge');
    const sinceMs = Date.now();
    await switchOffHub();
    // By then, the other batteries are below 30 %, so their robots are waiting.
    await sleep(40_000);
    const { untilMs: freeAtMs } = await nextVisit('r1', async () => proceed());
    await expectTurns(site, 'r1', ...waiting);

    const visits = waiting
      .flatMap((id) => visitsOf(site, id))
      .filter((one) => one.fromMs > sinceMs);
    const waitMs = Math.min(...visits.map(({ fromMs }) => fromMs)) - freeAtMs;
    process.stderr.write(`without the hub, the next robot docked after ${Math.round(waitMs)} ms\n`);
    expect(waitMs).toBeGreaterThan(0);
    expect(waitMs).toBeLessThan(MINUTE_MS);
    return new Set(visits.map(({ pad }) => pad));
  }

  test('charge at both docks after one flash', async () => {
    site.start(`'${ntfyProgram()}' serve --config=/dev/null --listen-http=${NTFY} \
      --visitor-request-limit-burst=100000`);
    if (robots.includes('r3')) await site.insertBlankCard('r3');
    await site.run('npm install -g ~/roost-*.tgz');
    await site.run(
      `roost init --robots ${robots.length} --pads 2 --board program --hub p1 --ssh pi@%id.local`,
    );
    site.editSwarmFile(/^#(?= ?notify:)/m, '');
    site.write('notify.url', site.read('notify.url').replace('https://ntfy.sh', `http://${NTFY}`));
    recordCharges(site);
    const { stdout, stderr } = await site.run('roost flash --all');
    expect(stdout + stderr).not.toMatch(/\bwarn/i);
    link = linksIn(stdout)[0]!;
    await switchOn();

    const proceed = await prolong(site, 'r1', 'charge');
    // One of two other robots may wait for r1, whose top-up will give way.
    const sinceMs = Date.now();
    const meanwhile = () =>
      robots.flatMap((id) => visitsOf(site, id)).find(({ fromMs }) => fromMs > sinceMs);
    await poll('another robot charges meanwhile', () => meanwhile() !== undefined);
    const other = meanwhile()!;
    const { pad } = await nextVisit('r1', async () => proceed());
    expect([pad, other.pad].sort()).toEqual(['p1', 'p2']);
    expect(await messages()).toEqual([]);
  });

  test('finish a charge and take turns if the hub fails during that charge', async () => {
    const proceed = await prolong(site, 'r1', 'charge');
    let hurriedAtMs = 0;
    const visit = await nextVisit('r1', async () => {
      await switchOffHub();
      await expectTurns(site, ...robots.slice(1));
      await expectTurns(site, ...robots.slice(1));
      hurriedAtMs = Date.now();
      proceed();
    });
    expect(visit.untilMs).toBeGreaterThan(hurriedAtMs);
    expect(visit.gainedPercent).toBeGreaterThan(35);
    await expectTurns(site, ...robots);
    await switchOn('p1');
  });

  test('finish an approach and take turns if the hub fails during that approach', async () => {
    const proceed = await prolong(site, 'r2', 'approach');
    const visit = await nextVisit('r2', async () => {
      await switchOffHub();
      await expectTurns(site, 'r1');
      proceed();
    });
    expect(visit.gainedPercent).toBeGreaterThan(35);
    await expectTurns(site, ...robots);
    await switchOn('p1');
  });

  test.each(robots)('keep charging while %s is off, and its loss is notified', async (id) => {
    await switchOffWhileAway(id);
    await expectTurns(site, ...robots.filter((other) => other !== id));
    await switchOn(id);
  });

  test('leave one robot that charges with the hub alone, even after both have restarted', async () => {
    for (const id of robots.slice(1)) await switchOffWhileAway(id);
    await expectTurns(site, 'r1');
    await switchOffWhileAway('r1');
    await site.board('p1').powerCut();
    for (const id of ['p1', 'r1'] as const) await site.board(id).boot();
    await expectTurns(site, 'r1');
    await switchOn(...robots.slice(1));
  });

  if (robots.includes('r3'))
    test('hand a dock over within a minute without the hub', async () => {
      const proceed = await prolong(site, 'r2', 'charge');
      await expectHandover(['r3']);
      proceed();
      await switchOn('p1');
    });

  test('respect a hold without the hub, and hand the other dock over within a minute', async () => {
    await site.run('roost hold p2');
    const pads = await expectHandover(robots.slice(1));
    expect(pads).toEqual(new Set(['p1']));
  });
});
