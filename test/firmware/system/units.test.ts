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

test('the folder contains the robot, pad and monitor units and notify.pl', () => {
  expect(readdirSync(folder).sort()).toEqual([
    'notify.pl',
    'roost-monitor.service',
    'roost-pad.service',
    'roost-robot.service',
  ]);
});

test('the robot and pad units differ only in their names', () => {
  const robot = settings(textOf('robot'));
  const pad = settings(
    textOf('pad').replaceAll('pad controller', 'robot').replaceAll('pad', 'robot'),
  );
  expect([...pad]).toEqual([...robot]);
});

describe.each(UNITS)('the unit of the %s', (name) => {
  const unit = settings(textOf(name));
  const one = (key: string) => unit.get(key)?.join('\n');

  test('runs the current release as the user roost, through notify.pl', () => {
    expect(one('ExecStart')).toMatch(
      new RegExp(
        `^/usr/bin/perl /opt/roost/current/release/systemd/notify.pl ` +
          `/opt/roost/current/release/bin/roost ${name} .*-c /etc/roost/swarm.yaml `,
      ),
    );
    expect([one('Type'), one('NotifyAccess'), one('User')]).toEqual(['notify', 'main', 'roost']);
  });

  test('has a watchdog, and is restarted indefinitely', () => {
    expect([one('WatchdogSec'), one('Restart')]).toEqual(['30', 'always']);
  });

  test('does not wait for the network', () => {
    expect(one('After')).toMatch(/^network\.target( roost-broker\.service)?$/);
    expect(textOf(name)).not.toMatch(/^(Wants|Requires)=/m);
  });
});

test('only the member’s unit owns the /run folder, since another would delete it on exit', () => {
  expect(UNITS.map((name) => settings(textOf(name)).get('RuntimeDirectory'))).toEqual([
    ['roost'],
    ['roost'],
    undefined,
  ]);
});

test('a crash loop triggers the guard, however the member exits', () => {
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
