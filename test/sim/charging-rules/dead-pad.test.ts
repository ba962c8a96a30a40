/** A pad that silently stops charging must not be mistaken for a full battery. */
import { describe, expect, it } from 'vitest';
import { alarmText } from '../../../src/protocol/index.ts';
import { openSite } from './site.ts';

const IDLE = { activity: 'idle' } as const;

/** The first robot has charged to 90 % once. `kill` makes the pad under it stop charging. */
function afterOneCharge(pads: number) {
  const site = openSite({}, { pads });
  const { a, b, c, run } = site;
  for (const other of [b, c]) other.host.command('hold');
  a.setLevel(30);
  run(70);
  const dead = new Set<number>();
  const { body, host } = a;
  const [givesCharge, setPower] = [host.givesCharge.bind(host), body.setPower.bind(body)];
  host.givesCharge = (pad) => !dead.has(pad) && givesCharge(pad);
  body.setPower = (on) => setPower(on && !dead.has(a.pad!));
  const kill = (pad = a.pad!): void => {
    dead.add(pad);
    a.body.setPower(false);
  };
  return { ...site, kill };
}

describe('a pad that stops charging', () => {
  it('does not confirm a need that another pad can meet', () => {
    const { run, a, kill } = afterOneCharge(2);
    a.setLevel(50);
    run(1);
    a.report({ needPercent: 85 });
    run(20);
    kill();
    run(90);
    const ready = a.commands.filter(({ command }) => command.do === 'work' && command.ready);
    expect(ready[0]?.percent).toBeGreaterThanOrEqual(85);
  });

  it('raises an alarm when an idle robot tries to top up there', () => {
    const { run, a, kill, alarms } = afterOneCharge(1);
    kill(0);
    a.setLevel(70).report(IDLE);
    run(20);
    expect(alarms).toContain(`r1: ${alarmText('no-charge', 'r1', 'p1')}`);
  });

  it('is left by a robot that loses 10 points on standby', () => {
    const { run, a, kill } = afterOneCharge(2);
    a.setLevel(75).report(IDLE);
    run(40);
    kill();
    run(13 * 60);
    expect([a.pad, a.levelsAt('leave').at(-1)]).toEqual([null, 89]);
  });
});

it('a battery that has lost capacity still gets its need confirmed', () => {
  const { run, a } = afterOneCharge(1);
  a.capacity = 75;
  a.setLevel(50);
  run(1);
  a.report({ needPercent: 85 });
  run(120);
  expect(a.commands.map(({ command }) => command)).toContainEqual({ do: 'work', ready: 85 });
});

it('an idle robot that docks by itself with a full battery stands by', () => {
  const { run, a, b, alarms } = openSite();
  a.report(IDLE).body.putOnPad(0, { namesPad: true });
  run(20);
  expect([a.pad, a.host.role!.describe().standby]).toEqual([0, true]);
  expect(alarms.filter((alarm) => alarm.startsWith('r1'))).toEqual([]);
  b.setLevel(30);
  run(3);
  expect([a.pad, b.pad, a.host.role!.describe().standby]).toEqual([null, 0, undefined]);
});
