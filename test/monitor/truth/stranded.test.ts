/** What the owner sees of a robot that loses its navigation at the only pad. */
import { expect, test } from 'vitest';
import { statusLabel } from '../../../monitor/top/robot-lines.ts';
import { statusOf } from '../../../monitor/view/members.ts';
import { parseScenario } from '../../../sim/file/read.ts';
import { sampled } from '../../support/campaign.ts';
import { MonitoredRun } from './monitored-run.ts';

const MINUTE_MS = 60_000;
const ON_PAD = 'at: 3m, lose-navigation: r1, for: 37m';

const CASES: [string, string[], string?][] = [
  ['on its pad', [ON_PAD]],
  ['on a passive pad', [ON_PAD], 'robots'],
  ['across a restart', [ON_PAD, 'at: 10m, crash: r1, for: 3s']],
  ['across a restart of the pad', [ON_PAD, 'at: 10m, crash: p1, for: 3s']],
  ['across a release of the pad', [ON_PAD, 'at: 10m, release-pad: p1']],
  ['in front of its pad', ['at: 80s, lose-navigation: r1, near: true, for: 39m']],
];

sampled(test).for(CASES)(
  'a robot that is stranded %s has one alarm, which is critical while its pad is needed',
  async ([, events, guard = 'controller']) => {
    const script = [
      ...['r1', 'r2', 'r3'].map((id) => `at: 1s, swap-battery: ${id}, size: 1`),
      'at: 1m, swap-battery: r1, size: 1, to: 34',
      ...events,
      'at: 25m, swap-battery: r2, size: 1, to: 34',
    ];
    const site = `robots: 3\nguard: ${guard}\nradio: wifi\nspeed: 1\nfor: 2h\nbodies: { charge: 5m }`;
    const timing = 'timing: { profile: wifi, beatMs: 1200 }';
    const text = `${site}\n${timing}\nscript: [{ ${script.join(' }, { ')} }]`;
    const run = new MonitoredRun(parseScenario(text, 'stranded.yaml'));
    const alarms = () =>
      run.fold.allAlarms().map(({ code, severity, causedBy }) => `${code} ${causedBy ?? severity}`);

    await run.advance(24 * MINUTE_MS);
    const { robots, pads } = run.fold.view();
    expect(alarms()).toEqual(['navigation-unavailable warning']);
    expect([statusOf(robots.r1!), statusLabel(robots.r1!)]).toEqual(['stranded', 'Stranded']);
    expect(pads.p1!.occupant?.robot).toBe('r1');

    await run.advance(15 * MINUTE_MS);
    expect(alarms()).toEqual(['navigation-unavailable critical', 'blocking-pad member-alarm:r1']);
    for (const { mend } of run.fold.allAlarms()) expect(mend).toContain('Start Nav2');

    await run.advance(10 * MINUTE_MS);
    expect(run.notifications.map(({ event, severity }) => `${event} ${severity}`)).toEqual([
      'raised warning',
      'raised critical',
      'cleared critical',
    ]);
  },
);
