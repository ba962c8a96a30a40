/** What the simulator shows of a swarm on a serial radio. radios.campaign.test.ts has the long runs. */

import { describe, expect, test } from 'vitest';
import { scratchFolder } from '../../support/scratch.ts';
import { HOUR_MS, losing, MINUTE_MS, play, radioSite } from './site.ts';
import { Watch } from './watch.ts';

const scratch = scratchFolder();
const ROBOTS = ['r1', 'r2', 'r3'];

test("a run has the module's air rate, duty cycle and carrier sense, and the file's gateway", async () => {
  const settings = 'lines: { set: rts }, dutyPercent: 1, airRate: 300, listen: true';
  const [plain, set] = [
    (await radioSite(scratch, { radio: 'e22', robots: 2 })).scenario({}),
    (await radioSite(scratch, { radio: 'e22', robots: 2, settings })).scenario({}),
  ];
  expect(plain).toMatchObject({
    gateway: 'p1',
    channel: { listenBeforeTalk: null, dutyCycle: { share: 0.1 } },
  });
  expect(set.channel).toMatchObject({
    airtime: { bitsPerSecond: 300 },
    dutyCycle: { share: 0.01 },
    listenBeforeTalk: expect.any(Object),
  });
});

describe.each(['hc12', 'e22', 'reyax', 'xbee'])('on the %s', (radio) => {
  test('a pad serves again once its robot, which has left out of range, is back', async () => {
    const site = await radioSite(scratch, { radio, robots: 3 });
    const backMs = 45 * MINUTE_MS;
    let admittedMs = Number.POSITIVE_INFINITY;
    const { failure } = play(
      site.scenario({ for: HOUR_MS, charge: 30 * MINUTE_MS, drive: 10_000 }),
      [
        { do: 'set-batteries', atMs: 20 * MINUTE_MS, percent: 78 },
        { do: 'charge-robot', atMs: 24 * MINUTE_MS, robot: 'r1' },
        { do: 'charge-robot', atMs: 25 * MINUTE_MS, robot: 'r2' },
        { do: 'partition', atMs: 26 * MINUTE_MS, side: ['r1'], forMs: backMs - 26 * MINUTE_MS },
      ],
      () => [
        {
          onDock(host) {
            if (host.name === 'r2' && host.nowMs > 24 * MINUTE_MS)
              admittedMs = Math.min(admittedMs, host.nowMs);
          },
        },
      ],
    );
    expect(failure).toBeNull();
    expect(admittedMs).toBeGreaterThan(backMs);
    // On LoRa, the pad asks every 33 s, and a report can collide with its question.
    expect(admittedMs).toBeLessThan(backMs + 5 * MINUTE_MS);
  });

  test('every robot confirms ten commands for the whole fleet, at 10 % loss', async () => {
    const site = await radioSite(scratch, { radio, robots: 3 });
    const set = ROBOTS.map((id, index) => `robots.${id}.rank=${index + 1}`);
    const confirmed: string[] = [];
    const { failure } = play(
      site.scenario({ for: 32 * MINUTE_MS, set }),
      [losing(0.1)],
      (swarm) => {
        for (let round = 0; round < 10; round += 1)
          swarm.schedule.after((10 + 2 * round) * MINUTE_MS, () => {
            for (const robot of swarm.robots)
              robot.command(round % 2 ? 'resume' : 'park', undefined, undefined, () => {
                confirmed.push(robot.name);
              });
          });
        return [];
      },
    );
    expect(failure).toBeNull();
    expect(confirmed.toSorted()).toEqual(ROBOTS.flatMap((id) => Array(10).fill(id)));
  });
});

test('on the E22, the monitor mostly shows the true phase, and notifies nothing', async () => {
  const site = await radioSite(scratch, { radio: 'e22', robots: 3 });
  const pace = { work: HOUR_MS, charge: 12 * MINUTE_MS, drive: 10_000 };
  let watch!: Watch;
  const { failure, outcomes } = play(
    site.scenario({ for: 3 * HOUR_MS, ...pace }),
    [losing(0.1)],
    (swarm) => {
      watch = new Watch(swarm, site.config);
      return [watch];
    },
  );
  expect([failure, watch.notified]).toEqual([null, []]);
  expect(outcomes.chargesCompleted).toBeGreaterThan(12);
  expect(watch.seconds.wrong / watch.seconds.all).toBeLessThan(0.05);
});

test('a gateway that transmits over every reply violates L8', async () => {
  const site = await radioSite(scratch, { radio: 'e22', robots: 3 });
  const { failure } = play(site.scenario({ for: 20 * MINUTE_MS }), [], (swarm) => {
    swarm.schedule.after(10 * MINUTE_MS, () => {
      const { host } = swarm.gateway!;
      const send = swarm.air.send.bind(swarm.air);
      swarm.air.send = (from, bytes) => {
        send(from, bytes);
        if (from === host.station) send(from, new Uint8Array(120));
      };
      // A reply that has waited behind a report may miss the noise, so one command is not enough.
      for (const robot of swarm.robots) robot.command('park');
    });
    return [];
  });
  expect(failure).toMatchObject({ promise: 'L8', what: expect.stringContaining('park') });
});
