/** Counts a virtual swarm's lost events like a monitor. */

import { expect } from 'vitest';
import { Ingest } from '../../../monitor/ingest/ingest.ts';
import { LostEvents } from '../../../monitor/ingest/lost-events.ts';
import { MINUTE_MS, type VirtualSwarm, withSwarm } from '../../firmware/member/virtual-swarm.ts';

export const SWARM = { batteries: [30, 33, 60], telemetry: true, expectedAlarms: [/./] };

/** Receives like a monitor, except that every fifth event is discarded while `isLossy`. */
export function observe(swarm: VirtualSwarm) {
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

export async function expectDiscardedEventsCounted(speed: number): Promise<void> {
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
}
