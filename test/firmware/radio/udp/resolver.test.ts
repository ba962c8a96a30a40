import { chmodSync, existsSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { lookUpHosts } from '../../../../firmware/radio/udp/lookup.ts';
import { loopbackToListenOn, UdpResolver } from '../../../../firmware/radio/udp/resolver.ts';
import { Schedule } from '../../../../sim/world/schedule.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { until } from '../../../support/until.ts';

/** Known names take 10 ms, and others 5 s. The resolver is polled every second, as by the link. */
function resolverOf(hosts: readonly string[], known: Record<string, string[]>) {
  const schedule = new Schedule();
  const heard = new Set<string>();
  const lookups: { host: string; atMs: number }[] = [];
  const load = { now: 0, peak: 0 };
  const resolver = new UdpResolver({
    hosts,
    lookUp(names, onResult) {
      load.now += names.length;
      load.peak = Math.max(load.peak, load.now);
      for (const host of names) {
        lookups.push({ host, atMs: schedule.nowMs });
        schedule.after(known[host] ? 10 : 5000, () => {
          load.now -= 1;
          onResult(host, known[host] ?? []);
        });
      }
      return () => {};
    },
    nowMs: () => schedule.nowMs,
    isSilent: (host) => !heard.has(host),
    onResult() {},
    onFailure() {},
  });
  const poll = () => {
    resolver.poll();
    schedule.after(1000, poll);
  };
  poll();
  const run = (ms: number) => schedule.run(schedule.nowMs + ms);
  return { resolver, heard, lookups, load, run };
}

describe('the resolver', () => {
  const absent = Array.from({ length: 62 }, (_, index) => `absent${index}`);

  test('bounds its lookups, and absent hosts do not delay a host that has moved', () => {
    const known = { pad: ['10.0.0.1'] };
    const { resolver, heard, load, run } = resolverOf([...absent, 'pad'], known);
    run(7000);
    expect(resolver.ipOf('pad')).toBe('10.0.0.1');
    for (let move = 2; move < 30; move += 1) {
      heard.add('pad');
      run(7000);
      heard.clear();
      known.pad = [`10.0.0.${move}`];
      run(1100);
      expect(resolver.ipOf('pad')).toBe(`10.0.0.${move}`);
    }
    expect(load.peak).toBe(32);
  });

  test('backs off for a silent host, and leaves heard hosts and literals alone', () => {
    const hosts = ['silent', 'heard', '10.0.0.3', 'localhost'];
    const { heard, lookups, run } = resolverOf(hosts, {
      silent: ['10.0.0.1'],
      heard: ['10.0.0.2'],
    });
    heard.add('heard');
    run(100_000);
    const seconds = lookups.flatMap(({ host, atMs }) => (host === 'silent' ? [atMs / 1000] : []));
    expect(seconds).toEqual([0, 3, 8, 17, 34, 65, 96]);
    expect(lookups.filter(({ host }) => host !== 'silent')).toEqual([{ host: 'heard', atMs: 0 }]);
  });

  test('tries each address of a silent host', () => {
    const { resolver, run } = resolverOf(['r1'], { r1: ['10.0.0.1', 'fd00::1'] });
    run(1000);
    expect(resolver.ipOf('r1')).toBe('10.0.0.1');
    run(3000);
    expect(resolver.ipOf('r1')).toBe('fd00::1');
  });
});

test.each([
  ['a loopback literal', '127.0.0.2', '127.0.0.2', [null], '127.0.0.2'],
  ['a network address', '10.0.0.1', '10.0.0.1', ['10.0.0.2'], null],
  ['a name that does not resolve', 'r1.test', null, ['10.0.0.2'], null],
  ["Debian's own name, alone", 'r1.test', '127.0.1.1', [null, null], null],
  [
    "Debian's own name, beside a pad on one board",
    'r1.test',
    '127.0.1.1',
    ['127.0.1.1', null],
    null,
  ],
  ["the machine's name at ::1", 'board.test', '::1', [null], null],
  ['an alias of loopback, with remote peers', 'r1.test', '127.0.0.1', ['10.0.0.2'], null],
  ['names that all are loopback', 'r1.test', '127.0.0.2', ['127.0.0.3', null], '127.0.0.2'],
  ["the machine's name for all members", 'board', '127.0.1.1', ['127.0.1.1'], '127.0.1.1'],
])('the listening address for %s', (_, host, ip, peerIps, expected) => {
  expect(loopbackToListenOn({ host, ip, peerIps, hostname: 'Board' })).toBe(expected);
});

describe('a lookup', () => {
  const scratch = scratchFolder();

  /** Replaces the PATH, so that the machine's resolver is never asked. */
  function withGetent(script: string | null): string {
    const folder = mkdtempSync(join(scratch, 'bin-'));
    if (script !== null) {
      writeFileSync(join(folder, 'getent'), `#!/bin/sh\nPATH=${process.env.PATH}\n${script}`);
      chmodSync(join(folder, 'getent'), 0o755);
    }
    vi.stubEnv('PATH', folder);
    onTestFinished(() => void vi.unstubAllEnvs());
    return folder;
  }

  function lookUp(names: readonly string[]) {
    const results: Record<string, readonly string[]> = {};
    const cancel = lookUpHosts(
      names,
      (name, ips) => {
        results[name] = ips;
      },
      async (name) => {
        if (name === 'r1.test') return [{ address: '10.0.0.9' }];
        throw new Error('ENOTFOUND');
      },
    );
    onTestFinished(cancel);
    return { results, cancel };
  }

  test('reports each name when it is done, and a cancel kills the rest', async () => {
    const folder = withGetent(`case $2 in
      slow.test) echo $$ > "$(dirname "$0")/pid"; exec sleep 600;;
      r1.test) printf '%s\\n' 'fd00::1 STREAM r1.test' 'fd00::1 DGRAM' '0.0.0.0 RAW' '10.0.0.1 RAW';;
      *) exit 2;;
    esac`);
    const { results, cancel } = lookUp(['slow.test', 'r1.test', 'absent.test']);
    const pid = () => existsSync(join(folder, 'pid')) && readFileSync(join(folder, 'pid'), 'utf8');
    await until('two are done', () => Object.keys(results).length === 2 && Boolean(pid()));
    cancel();
    const command = () => {
      const path = `/proc/${Number(pid())}/cmdline`;
      return existsSync(path) ? readFileSync(path, 'utf8') : '';
    };
    await until('the slow lookup is gone', () => command() === '');
    expect(results).toEqual({ 'r1.test': ['10.0.0.1', 'fd00::1'], 'absent.test': [] });
  });

  test("falls back to Node's resolver without getent", async () => {
    withGetent(null);
    const { results } = lookUp(['absent.test', 'r1.test']);
    await until('both are done', () => Object.keys(results).length === 2);
    expect(results).toEqual({ 'r1.test': ['10.0.0.9'], 'absent.test': [] });
  });
});
