/** The count of lost events with assembled members, and where a hub reports it. */
import { expect, test } from 'vitest';
import { Ingest } from '../../../monitor/ingest/ingest.ts';
import { LostEvents } from '../../../monitor/ingest/lost-events.ts';
import { MINUTE_MS, type VirtualSwarm, withSwarm } from '../../firmware/member/virtual-swarm.ts';
import { HubStage } from '../hub/stage.ts';

const SWARM = { batteries: [30, 33, 60], telemetry: true, expectedAlarms: [/./] };

/** Receives like a monitor, except that every fifth event is discarded while `isLossy`. */
function observe(swarm: VirtualSwarm) {
  const ingest = new Ingest({ swarm: 'virtual' });
  const lost = new LostEvents(() => {});
  const observer = {
    ...{ isLossy: false, events: 0, discarded: 0 },
    /** Returns the count of lost events afterwards. */
    async run(forMs: number) {
      for (let ms = 0; ms < forMs; ms += 1000) {
        await swarm.run(1000);
        lost.tick();
      }
      return lost.total;
    },
  };
  swarm.broker.openLink('monitor', {
    ...{ url: '', clientName: 'monitor', backlogBytes: 0, onUp() {}, onDown() {} },
    topics: ['roost/virtual/robots/#', 'roost/virtual/pads/#'],
    onMessage(topic, payload, retained) {
      const telemetry = ingest.take(topic, payload, retained);
      if (telemetry?.what === 'event') observer.events += 1;
      if (telemetry?.what === 'event' && observer.isLossy && observer.events % 5 === 0)
        observer.discarded += 1;
      else if (telemetry !== null) lost.take(telemetry);
    },
  });
  return observer;
}

test.each([
  ['real-life speed', { speed: 1 }],
  ['fast robots', { speed: 600 }],
  ['--trace-frames', { speed: 1, traceFrames: true }],
  ['--trace-frames on fast robots', { speed: 600, traceFrames: true }],
  ['a gateway', { speed: 60, serial: true, set: ['telemetry.gateway=p1'] }],
])('nothing is lost with %s, through restarts', async (_, options) => {
  await withSwarm({ ...SWARM, ...options }, async (swarm) => {
    const observer = observe(swarm);
    await swarm.startAll();
    for (const id of ['r1', 'r2']) {
      await observer.run(MINUTE_MS);
      swarm.crash(id);
      await swarm.start(id);
    }
    expect(await observer.run(MINUTE_MS)).toBe(0);
    expect(observer.events).toBeGreaterThan(20);
  });
});

test.each([20, 600])('each discarded event counts once, at speed %d', async (speed) => {
  await withSwarm({ ...SWARM, speed }, async (swarm) => {
    const observer = observe(swarm);
    await swarm.startAll();
    await observer.run(10_000);
    observer.isLossy = true;
    await observer.run(MINUTE_MS);
    observer.isLossy = false;
    // A gap shows only at the member's next event, so wait for a whole cycle of work and charging.
    const lost = await observer.run(10_000 + (150 * MINUTE_MS) / speed);
    expect(lost).toBe(observer.discarded);
    expect(lost).toBeGreaterThan(1);
  });
});

test('a hub reports the count in its view, its health and its log', async () => {
  const stage = new HubStage();
  stage.link.onUp();
  stage.event('r1', 'body', { seq: 1 });
  stage.link.onDown('the broker is gone');
  stage.link.onUp();
  stage.event('r1', 'body', { seq: 5 });
  await stage.wait(10_000);
  expect(stage.hub.view().hub.lost).toBe(3);
  expect(JSON.parse(stage.publishedOn('roost/orchard/hub/health').at(-1)!.text).lost).toBe(3);
  expect(stage.logged.filter((text) => text.startsWith('lost '))).toEqual([
    expect.stringMatching(/3 events from r1 while the monitor was disconnected/),
  ]);
});
