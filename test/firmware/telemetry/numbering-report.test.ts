import { expect, test } from 'vitest';
import {
  NumberingPublisher,
  type NumberingReport,
  parseReport,
  type Reporter,
  reportText,
} from '../../../firmware/telemetry/numbering-report.ts';
import { RandomStream } from '../../../sim/world/random-stream.ts';
import { ringOfOne } from '../../../src/wire/keyring.ts';
import { SEED } from '../../support/seed.ts';

const ringOf = (id: number) => ringOfOne(new Uint8Array(2), new Uint8Array(32).fill(id), id);
const RING = ringOf(1);
const BY: Reporter = { swarm: 'lab', zone: 'main', kind: 'robots', id: 'r1' };
const REPORT: NumberingReport = {
  members: [
    { id: 'r1', kind: 'robot', rank: 1 },
    { id: 'r2', kind: 'robot', rank: 2, unlisted: true },
    { id: 'p1', kind: 'pad', guard: 'robots' },
  ],
  isGiven: true,
  isDeployed: false,
};
const TEXT = reportText(REPORT, BY, RING);

test('a report is valid only with its key, and for its member and zone', () => {
  const payload = Buffer.from(TEXT);
  expect(parseReport(payload, BY, RING)).toEqual(REPORT);
  expect(parseReport(payload, BY, ringOf(2))).toBeNull();
  for (const other of [{ id: 'r2' }, { zone: 'east' }, { swarm: 'farm' }])
    expect(parseReport(payload, { ...BY, ...other }, RING)).toBeNull();
});

test('no altered report is accepted, and none throws', () => {
  const random = new RandomStream(SEED, 'reports');
  const words = TEXT.split(/("[^"]*"|\d+|true|false)/);
  for (let round = 0; round < 3000; round += 1) {
    const text = words
      .with(random.below(words.length), random.pick([...words, 'null', '[]', '{}']))
      .join('');
    expect(parseReport(Buffer.from(text), BY, RING) ?? REPORT, text).toEqual(REPORT);
  }
});

test('a member publishes again only after a roster change, a new key or a reconnect', () => {
  let [version, ring] = [0, RING];
  const sent: string[] = [];
  const publish = (_: string, text: string): boolean => sent.push(text) > 0;
  const publisher = new NumberingPublisher(BY, {
    version: () => version,
    ring: () => ring,
    report: () => REPORT,
  });
  publisher.onUp(publish);
  publisher.onState();
  expect(sent).toHaveLength(1);
  version = 1;
  publisher.onState();
  ring = ringOf(2);
  publisher.onState();
  publisher.onUp(publish);
  expect(sent.map((text) => parseReport(Buffer.from(text), BY, ring) !== null)).toEqual([
    false,
    false,
    true,
    true,
  ]);
});
