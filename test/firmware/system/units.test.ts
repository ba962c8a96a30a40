/** The units as text; what systemd makes of them is tested in test/system/machines/units.test.ts. */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';

const folder = join(import.meta.dirname, '../../../firmware/system/systemd');
const UNITS = ['robot', 'pad', 'monitor'] as const;
const textOf = (name: string) => readFileSync(join(folder, `roost-${name}.service`), 'utf8');

/** Settings in the order of the file; one that stands twice has two values. */
function settings(text: string): Map<string, string[]> {
  const found = new Map<string, string[]>();
  for (const line of text.split('\n')) {
    const [, key, value] = /^(\w+)=(.*)$/.exec(line) ?? [];
    if (key !== undefined) found.set(key, [...(found.get(key) ?? []), value!]);
  }
  return found;
}

test('there are units for robot, pad and monitor, and what they start with', () => {
  expect(readdirSync(folder).sort()).toEqual([
    'notify.pl',
    'roost-monitor.service',
    'roost-pad.service',
    'roost-robot.service',
  ]);
});

test('robot and pad differ in their names alone', () => {
  const robot = settings(textOf('robot'));
  const pad = settings(
    textOf('pad').replaceAll('pad controller', 'robot').replaceAll('pad', 'robot'),
  );
  expect([...pad]).toEqual([...robot]);
});

describe.each(UNITS)('the unit of the %s', (name) => {
  const unit = settings(textOf(name));
  const one = (key: string) => unit.get(key)?.join('\n');

  test('runs the release in use as the user roost, over what connects it with systemd', () => {
    expect(one('ExecStart')).toMatch(
      new RegExp(
        `^/usr/bin/perl /opt/roost/current/release/systemd/notify.pl ` +
          `/opt/roost/current/release/bin/roost ${name} .*-c /etc/roost/swarm.yaml `,
      ),
    );
    expect([one('Type'), one('NotifyAccess'), one('User')]).toEqual(['notify', 'main', 'roost']);
  });

  test('is watched, and started again for good', () => {
    expect([one('WatchdogSec'), one('Restart')]).toEqual(['30', 'always']);
  });

  test('waits for no network', () => {
    expect(one('After')).toBe('network.target');
    expect(textOf(name)).not.toMatch(/^(Wants|Requires)=/m);
  });
});

test('the folder in /run belongs to the member: another unit would take it away at its end', () => {
  expect(UNITS.map((name) => settings(textOf(name)).get('RuntimeDirectory'))).toEqual([
    ['roost'],
    ['roost'],
    undefined,
  ]);
});

test('a crash loop calls the guard, whichever way the member ends', () => {
  const unit = settings(textOf('robot'));
  const number = (key: string) => Number(unit.get(key)![0]);
  expect(unit.get('OnFailure')).toEqual(['roost-rollback.service']);
  // Also when it hangs each time, or never gets ready.
  const oneLifeSec =
    Math.max(number('WatchdogSec'), number('TimeoutStartSec')) +
    number('RestartSec') +
    number('TimeoutStopSec');
  expect(number('StartLimitBurst') * oneLifeSec).toBeLessThan(number('StartLimitIntervalSec'));
});
