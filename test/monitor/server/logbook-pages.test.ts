/** A long logbook on its way from the monitor to `roost logs`. */
import { hash } from 'node:crypto';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ReplyCollector } from '../../../monitor/server/logbook-pages.ts';
import type { LogbookReply } from '../../../monitor/server/logbook-requests.ts';
import { SEED } from '../../support/seed.ts';
import { MonitorStage } from './stage.ts';

/** All commands have the same time, and reasons that hardly compress. */
function stageWith(commands: number): MonitorStage {
  const stage = new MonitorStage();
  stage.link.onUp();
  for (let count = 0; count < commands; count += 1) {
    const reason = `ü🔋 ${hash('sha512', `${count}`, 'base64')}`;
    stage.hear('robots/r1/cmd/hold', { reason, transaction: `${count}` });
  }
  return stage;
}

function ask(stage: MonitorStage): string[] {
  stage.published.length = 0;
  stage.hear('hub/logbook', { client: 'c1', member: 'r1', lengthMs: 1000 });
  return stage.published.map(({ text }) => text);
}

function collect(messages: readonly string[]): LogbookReply[] {
  const collector = new ReplyCollector();
  for (const message of messages) collector.take(Buffer.from(message));
  return collector.replies;
}

test('small pages give every entry once, despite reordering, copies and an incomplete reply', async () => {
  const stage = stageWith(400);
  const incomplete = ask(stage).slice(1);
  stage.hear('robots/r1/cmd/hold', {});
  const pages = ask(stage);
  expect(Math.max(...pages.map((page) => Buffer.byteLength(page)))).toBeLessThan(850);
  const invalid = ['{"id":"x","page":0,"pages":1,"data":"AAAA"}', '{"pages":-1}', '['];
  const all = [...incomplete, ...pages, ...pages.slice(3), ...invalid];
  const ids = Array.from({ length: 401 }, (_, index) => `command:${401 - index}`);
  await fc.assert(
    fc.property(fc.shuffledSubarray(all, { minLength: all.length }), (messages) => {
      expect(collect(messages).map(({ entries }) => entries.map(({ id }) => id))).toEqual([ids]);
    }),
    { seed: SEED, numRuns: 20 },
  );
});

test('a logbook that needs too many pages keeps its newest entries, and is marked as truncated', () => {
  const { entries, truncated } = collect(ask(stageWith(4500)))[0]!;
  expect([entries[0]!.id, truncated]).toEqual(['command:4500', true]);
});
