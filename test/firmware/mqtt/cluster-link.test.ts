import { expect, test, vi } from 'vitest';
import { openClusterLink } from '../../../firmware/mqtt/cluster-link.ts';
import { type Behaviour, scriptedNodes, URLS } from './scripted-nodes.ts';

function cluster(behaviour: Record<string, Behaviour>, url = URLS, onDown = () => {}) {
  const nodes = scriptedNodes(behaviour);
  const reports: string[] = [];
  const link = openClusterLink(
    {
      ...{ url, clientName: 'test', topics: ['t'], backlogBytes: 1024 },
      onUp: (node) => reports.push(`up ${node}`),
      onDown(reason) {
        reports.push(reason);
        onDown();
      },
      onMessage() {},
    },
    nodes,
  );
  const hasTriedAll = () => Promise.race([link.triedAllNodes().then(() => true), pending()]);
  return { ...nodes, link, reports, hasTriedAll };
}

async function pending(): Promise<false> {
  await vi.advanceTimersByTimeAsync(0);
  return false;
}

test('skips a node that refuses at once, and a frozen one after two seconds', async () => {
  const { connections, reports, hasTriedAll } = cluster({ a: 'refuses', b: 'frozen' });
  vi.advanceTimersByTime(2000);
  expect(await hasTriedAll()).toBe(false);
  vi.advanceTimersByTime(60_000);
  expect(connections.map(({ node, atMs }) => `${node} ${atMs}`)).toEqual(['a 0', 'b 1', 'c 2001']);
  expect(reports).toEqual(['up mqtt://c:1883']);
  expect(await hasTriedAll()).toBe(true);
});

test('a slow node gets the full timeout before the cluster counts as unreachable', () => {
  const { tried, reports } = cluster({ a: 4900, b: 'refuses', c: 'refuses' });
  vi.advanceTimersByTime(60_000);
  expect([tried(), reports]).toEqual(['abca', ['up mqtt://a:1883']]);
});

test('names every node without secrets, once, and keeps trying with a bounded backoff', async () => {
  const behaviour: Record<string, Behaviour> = { a: 'refuses', b: 'frozen', c: 'refuses' };
  const { connections, reports, hasTriedAll } = cluster(behaviour);
  vi.advanceTimersByTime(7002);
  expect(await hasTriedAll()).toBe(true);
  vi.advanceTimersByTime(3_600_000);
  expect(reports).toMatchInlineSnapshot(`
    [
      "cannot connect to any of the 3 broker nodes: (1) cannot connect to mqtt://a:1883 (connection refused); start the broker, or check the address. (2) mqtt://b:1883 is not responding; check the network connection, and that this address is an MQTT broker. (3) cannot connect to mqtt://c:1883 (connection refused); start the broker, or check the address",
    ]
  `);
  // A round has four attempts and takes 7 s, and the pause is 2.5 to 5 s.
  expect(connections.length / 4).toBeGreaterThan(3600 / 12.1);
  expect(connections.length / 4).toBeLessThan(3600 / 9.3);
  behaviour.c = 1;
  vi.advanceTimersByTime(12_100);
  expect(reports.at(-1)).toBe('up mqtt://c:1883');
});

test('commands wait for an election while nodes turn clients away, but not forever', async () => {
  const { hasTriedAll } = cluster({ a: 'refuses', b: 'busy', c: 'busy' });
  vi.advanceTimersByTime(14_900);
  expect(await hasTriedAll()).toBe(false);
  vi.advanceTimersByTime(5200);
  expect(await hasTriedAll()).toBe(true);
});

test('moves on after a lost connection, stays there, and resends nothing', async () => {
  const { link, lose, tried, connections, reports, hasTriedAll } = cluster({});
  for (const expected of ['ab', 'abc', 'abca']) {
    vi.advanceTimersByTime(60_000);
    expect(link.assure('t', expected)).toBe(true);
    lose();
    expect(link.assure('t', 'dropped')).toBe(false);
    expect(await hasTriedAll()).toBe(false);
    vi.advanceTimersByTime(101);
    expect([tried(), await hasTriedAll()]).toEqual([expected, true]);
  }
  expect(connections.map(({ published }) => published.length)).toEqual([1, 1, 1, 0]);
  expect(reports.filter((report) => report.endsWith('trying the other nodes'))).toHaveLength(3);
});

test('backs off if every node drops the connection right after accepting it', () => {
  const { connections, lose, link } = cluster({});
  for (let ms = 0; ms < 60_000; ms += 10) {
    vi.advanceTimersByTime(10);
    if (link.assure('t', '')) lose();
  }
  expect(connections.length).toBeLessThan(32);
});

test.each([0, 2001, 21_001])('closing after %i ms leaves no timer and no waiter', async (ms) => {
  const { link, connections, hasTriedAll } = cluster({ a: 'frozen', b: 'frozen', c: 'frozen' });
  vi.advanceTimersByTime(ms);
  await link.close();
  expect([vi.getTimerCount(), await hasTriedAll()]).toEqual([0, true]);
  expect(connections.filter(({ isOpen }) => isOpen)).toEqual([]);
});

test('may be closed from onDown', () => {
  const { link, lose, tried } = cluster({}, URLS, () => void link.close());
  vi.advanceTimersByTime(1);
  lose();
  vi.advanceTimersByTime(60_000);
  expect(tried()).toBe('a');
});

test('one URL is a plain broker link with its own timing and messages', async () => {
  const { connections, reports, hasTriedAll } = cluster({ a: 'refuses' }, URLS.slice(0, 1));
  expect(await hasTriedAll()).toBe(false);
  vi.advanceTimersByTime(1000);
  expect(await hasTriedAll()).toBe(true);
  vi.advanceTimersByTime(60_000);
  expect(connections).toMatchObject([{ isOpen: true }]);
  expect(connections[0]!.options.timing).toBeUndefined();
  expect(reports).toEqual([expect.stringMatching(/^cannot connect to mqtt:..a:1883/)]);
});
