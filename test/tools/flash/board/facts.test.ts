import { describe, expect, test } from 'vitest';
import { formatBytes } from '../../../../src/common/format.ts';
import {
  checkFacts,
  checkFit,
  type PreflightOptions,
  parseFacts,
} from '../../../../tools/flash/board/facts.ts';

const TEXT = `arch=arm64
kernel=6.6
free_kib=2000000
clock=1700000000
init=systemd
groups=dialout gpio i2c
current=4
current_release=1.1.0-0123456789ab
previous=3
previous_release=0.0.9-0123456789ab
trial=
role=robot
id=r3
monitor=yes
configuration=aabbccddeeff
options=--metrics 9000
readonly_root=no
health_radio=joined
health_pid=17
`;

const demands: PreflightOptions = {
  shell: { shown: 'pi@r3', manualCommand: (command) => `ssh pi@r3 ${command}` },
  id: 'r3',
  nowMs: 1_700_000_000_000,
  force: false,
};

test('facts are read from lines', () => {
  expect(parseFacts(TEXT)).toMatchObject({
    arch: 'arm64',
    freeKib: 2_000_000,
    clockMs: 1_700_000_000_000,
    isReadOnly: false,
    groups: ['dialout', 'gpio', 'i2c'],
    current: { deployment: 4, release: '1.1.0-0123456789ab' },
    previous: { deployment: 3, release: '0.0.9-0123456789ab' },
    trial: null,
    id: 'r3',
    digest: 'aabbccddeeff',
    kept: { monitor: true, settings: { ROOST_OPTIONS: '--metrics 9000' } },
    health: { radio: 'joined', pid: '17' },
  });
});

test('empty output gives the facts of a bare board', () => {
  expect(parseFacts('no line of ours\n=odd\n')).toMatchObject({
    arch: '',
    freeKib: null,
    clockMs: null,
    current: null,
    previous: null,
    trial: null,
    id: null,
    kept: { monitor: false, settings: {} },
    health: {},
  });
});

describe('the preflight check', () => {
  const check =
    (change: Record<string, string>, more: Partial<PreflightOptions> = {}) =>
    () => {
      const lines = TEXT.split('\n').filter((line) => !Object.hasOwn(change, line.split('=')[0]!));
      const text = [
        ...lines,
        ...Object.entries(change).map(([key, value]) => `${key}=${value}`),
      ].join('\n');
      checkFacts(parseFacts(text), { ...demands, ...more });
    };

  test('accepts a suitable board', () => {
    expect(check({})).not.toThrow();
    expect(check({ clock: '1700000059' })).not.toThrow();
    expect(check({ clock: '0' })).not.toThrow();
    expect(check({ id: '' })).not.toThrow();
    expect(check({ id: 'r9' }, { force: true })).not.toThrow();
  });

  test.each<[string, Record<string, string>]>([
    ['another init', { init: 'runit' }],
    ['a read-only root', { readonly_root: 'yes' }],
    ['another member', { id: 'r4' }],
    ['a clock that is ahead', { clock: '1700000061' }],
    ['a trial', { trial: '5' }],
  ])('refuses %s', (_what, change) => {
    expect(check(change)).toThrowErrorMatchingSnapshot();
    expect(check(change)).toThrow(/^pi@r3: /);
  });

  test('refuses a release for another architecture, and insufficient space', () => {
    const facts = parseFacts(TEXT);
    const fit = (arch: 'arm64' | 'amd64', bytes: number) => () =>
      checkFit(facts, demands.shell, { arch }, bytes);
    expect(fit('arm64', 2_000_000_000)).not.toThrow();
    expect(fit('amd64', 1)).toThrowErrorMatchingInlineSnapshot(
      `[FlashError: pi@r3: the package is built for amd64, but the board's architecture is arm64; build a matching package with roost build --arch arm64, or omit --image. Nothing was changed on the board]`,
    );
    expect(fit('arm64', 2_100_000_000)).toThrowErrorMatchingInlineSnapshot(
      `[FlashError: pi@r3: not enough disk space (2.1 GB required, 2.0 GB free); free some space (sudo apt-get clean, sudo journalctl --vacuum-size=50M). Nothing was changed on the board]`,
    );
  });
});

test.each([
  [999, '999 B'],
  [1500, '1.5 kB'],
  [38_400_000, '38.4 MB'],
])('%d bytes are %s', (bytes, text) => {
  expect(formatBytes(bytes)).toBe(text);
});
