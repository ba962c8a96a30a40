/** The count of lost events with assembled members, and where a monitor reports it. */
import { expect, test } from 'vitest';
import { MonitorStage } from '../server/stage.ts';
import { expectDiscardedEventsCounted } from './lost-in-swarm.ts';

test('each discarded event of fast robots counts once', () => expectDiscardedEventsCounted(600));

test('a monitor reports the count in its view, its health and its log', async () => {
  const stage = new MonitorStage();
  stage.link.onUp();
  stage.event('r1', 'body', { seq: 1 });
  stage.link.onDown('the broker is gone');
  stage.link.onUp();
  stage.event('r1', 'body', { seq: 5 });
  await stage.wait(10_000);
  expect(stage.monitor.view().hub.lost).toBe(3);
  expect(JSON.parse(stage.publishedOn('roost/orchard/hub/health').at(-1)!.text).lost).toBe(3);
  expect(stage.logged.filter((text) => text.startsWith('lost '))).toMatchInlineSnapshot(`
    [
      "lost 3 events from r1 while the monitor was disconnected from the broker. The history and the statistics are incomplete. If this repeats, check the broker and the monitor's network",
    ]
  `);
});
