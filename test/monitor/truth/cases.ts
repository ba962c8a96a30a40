/** Every fault of the simulator, and what the owner must be told first. */
import type { FaultName } from '../../../sim/faults/faults.ts';

export interface Case {
  /** A script event without its time and duration. */
  readonly event: string;
  /** The code and the member at fault, if any. Null if the swarm copes and must stay quiet. */
  readonly first: string | null;
  /** How long the fault lasts. Absent for an event without a duration. */
  readonly minutes?: number;
  /** When it begins. By default, r2 is charging then. At minute 25, it is working. */
  readonly atMinute?: number;
  /** The cause remains until an operator acts, so it must not be cleared. */
  readonly stays?: true;
  /** Telemetry has a separate network, which keeps working. */
  readonly isRadioOnly?: true;
  /** Further scenario settings, and script events that come before the fault. */
  readonly settings?: string;
  readonly before?: readonly string[];
  /** A long case whose alarm other tests cover. It runs only with `ROOST_WHOLE=1`. */
  readonly isNightly?: true;
  /** Tells cases of one event apart in the manual. */
  readonly note?: string;
  /** The random faults that consist of this event, unless they have its name. */
  readonly covers?: readonly FaultName[];
}

function row(event: string, first: string | null, more: Partial<Case> = {}): Case {
  return { event, first, ...more };
}

const nightly: typeof row = (event, first, more) => row(event, first, { ...more, isNightly: true });

const BRIEF = { minutes: 0.05, note: '3 s' };
const SHORT = { minutes: 4 };
/** Long enough for every robot to need another charge. */
const LONG = { minutes: 60 };
const RADIO = { ...LONG, isRadioOnly: true, note: 'radio only' } as const;
const WORKING = { atMinute: 25 };
const restart = (minute: number) => `at: ${minute}m, crash: r2, for: 1s`;

export const CASES: readonly Case[] = [
  row('crash: r2', 'member-offline r2', SHORT),
  row('crash: p1', 'member-offline p1', { ...LONG, covers: ['hub-outage'] }),
  row('crash: r2', null, { ...BRIEF, before: [3, 4].map(restart), covers: ['restart-storm'] }),
  row('crash: r2, torn: true', 'member-offline r2', {
    ...SHORT,
    note: 'during a write',
    covers: ['power-loss'],
  }),
  row('freeze: r2', 'member-offline r2', SHORT),
  row('switch-off: r2', 'member-offline r2', {
    ...SHORT,
    before: ['at: 5m, switch-off: r3, for: 4m'],
    covers: ['majority-down', 'most-off'],
  }),
  row('die-on-pad: r2', 'member-offline r2', { covers: ['dead-on-pad'] }),
  row('partition: [r2]', 'member-offline r2', SHORT),
  row('partition: [r2]', null, { ...BRIEF, covers: ['flapping'] }),
  row('deafen: r2', 'member-offline r2', { ...SHORT, covers: ['one-way'] }),
  row('mute: p1', 'member-offline p1', SHORT),
  row('link-down: 1, of: r2', 'member-offline r2', { ...SHORT, covers: ['links'] }),
  row('travel: r2', 'member-stopped r2', SHORT),
  row('update: r2', 'member-stopped r2', { ...SHORT, covers: ['updates'] }),
  row('update: r2', null, { ...SHORT, ...WORKING, note: 'away from the pads' }),
  row('update: r2', null, { minutes: 0.5, note: '30 s' }),
  row('new-program: r2', null),
  row('old-guard: r2', null, { minutes: 10, settings: 'guard: hub', covers: ['guard-changes'] }),
  row('router-restart: all', 'zone-offline', SHORT),
  row('link-freeze: 1', 'zone-offline', SHORT),
  nightly('deafen: r2', 'radio-silent r2', { ...RADIO, ...WORKING }),
  row('mute: r2', 'radio-silent r2', { ...RADIO, ...WORKING }),
  row('partition: [p1]', 'radio-silent p1', { ...RADIO, ...WORKING, minutes: 90 }),
  row('partition: [p1]', 'queue-stalled p1', {
    ...RADIO,
    // A robot that outlasts its lease on the pad would be reported first.
    atMinute: 7,
    minutes: 15,
    settings: 'pads: 1\ntiming: wifi',
    note: 'radio of the only pad',
  }),
  row('pad-coverage: all', null, RADIO),
  row('exhaust: r2', null, { covers: ['duty-cycle'], note: 'no limit on Wi-Fi' }),
  row(
    'weather: { loss: 0.1, duplication: 0.1, flips: 0.05, burst: { begin: 0.02, end: 0.3, loss: 0.9 } }',
    null,
    {
      minutes: 15,
      covers: ['loss', 'burst', 'corruption', 'duplication'],
    },
  ),
  ...['lose', 'double', 'delay', 'flip', 'cut', 'merge'].map((name) =>
    row(`${name}: r2/1/3, to: p1`, null),
  ),
  row('replay: r2, to: all, count: 20', null),
  row('slow-air: all, by: 80ms', null, SHORT),
  row('slow: r2, by: 200ms', null, { ...SHORT, covers: ['slow-member'] }),

  row('lose-disk: r2', 'state-lost r2', { minutes: 0.05, stays: true, covers: ['lost-disk'] }),
  row('restore: r2', 'state-restored r2', {
    minutes: 0.05,
    stays: true,
    before: ['at: 2m, back-up: r2', restart(3), restart(4)],
    covers: ['restored-backup'],
  }),
  row('read-only-disk: p1', 'disk-failed p1', { ...LONG, covers: ['disks'] }),
  nightly('full-disk: p1', 'disk-failed p1', LONG),
  nightly('slow-disk: p1, by: 3s', 'disk-slow p1', { ...LONG, settings: 'pads: 1' }),
  nightly('slow-disks: all, by: 3s', 'disk-slow', { ...LONG, settings: 'pads: 1' }),
  row('drift: r2, rate: -0.05', 'clock-drift r2', { stays: true, covers: ['drift-beyond'] }),
  row('drift: r2, rate: 0.0009', null, { note: 'within the limit' }),
  row('step: r2, by: 3s', 'clock-jump r2', { covers: ['clock-step'] }),
  row('step-wall-clock: r2, by: -5h', null, { covers: ['charging-rules'] }),

  row('break-pad: p1', 'other-fault p1', { ...SHORT, covers: ['pad-fault'] }),
  row('drive-fault: r2', 'other-fault r2', SHORT),
  row('dead-charger: p1', 'no-charge p1', LONG),
  nightly('weak-charger: p1', 'charger-weak p1', {
    ...WORKING,
    ...LONG,
    settings: 'battery: { sensor: true, rest: 0.5 }',
  }),
  row('slow-charger: p1, to: 0.5', null, LONG),
  row('block-approach: p1', 'approach-timeout p1', LONG),
  row('remove-sensor: p1', null, { ...SHORT, covers: ['no-contact-sensor'] }),
  row('hold-pad: p1', 'pad-out-of-service p1', {
    minutes: 15,
    settings: 'pads: 1',
    note: 'the only pad',
    covers: ['upkeep'],
  }),
  nightly('drain-pad: p1', 'pad-out-of-service p1', {
    ...LONG,
    settings: 'pads: 1',
    note: 'the only pad',
  }),

  nightly('stick: r2', 'approach-timeout r2', { ...LONG, covers: ['bodies'] }),
  row('stick: r2, both: true', 'blocking-pad r2', { minutes: 15, note: 'on the pad' }),
  nightly('jam: r2', 'blocking-pad r2', { minutes: 15, note: 'on the pad' }),
  row('lose-navigation: r2', 'navigation-unavailable r2', { minutes: 30 }),
  row('ignore-leave: r2, count: 8', 'blocking-pad r2'),
  row('flicker-dock: r2', 'blocking-pad r2', { ...SHORT, ...WORKING }),
  nightly('misalign: r2', 'dock-missed r2', { minutes: 45 }),
  nightly('swap-pads: r2, pad: p1, with: p2, named: true', 'wrong-pad r2', LONG),
  row('swap-pads: r2, pad: p1, with: p2', 'wrong-pad r2', {
    minutes: 35,
    note: 'pad not reported',
  }),
  row('slip-off: r2', null),
  nightly('loosen-contacts: r2', 'no-charge r2', LONG),
  row('miss-dock: r2', null, { atMinute: 1.1, covers: ['missed-dock'] }),
  row('ignore-stop: r2', null),
  row('self-dock: r2, pad: p1', null, WORKING),
  row('put-on-pad: r2, pad: p1, named: true', null, WORKING),
  row('drive-off: r2', null),
  row('flicker-charging: r2', null, { ...BRIEF, settings: 'battery: { sensor: true }' }),

  row('lose-gauge: r2', 'battery-sensor-failed r2', { ...SHORT, covers: ['sensor-loss'] }),
  row('blank-gauge: r2', 'gauge-silent r2', SHORT),
  nightly('freeze-gauge: r2', 'gauge-frozen r2', { ...WORKING, minutes: 22 }),
  nightly('jump-gauge: r2, by: 45', 'gauge-biased r2', { ...WORKING, minutes: 30 }),
  nightly('offset-gauge: r2, by: -15', null, LONG),
  nightly('pause-charge: r2, how: silent', 'no-charge r2', { ...LONG, note: 'silent' }),
  row('pause-charge: r2, how: alarm', 'other-alarm r2', { ...SHORT, note: 'alarm' }),
  row('pause-charge: r2, how: paused', null, {
    ...WORKING,
    minutes: 35,
    settings: 'battery: { rest: 0.3 }',
    note: 'reported',
  }),
  row('swap-battery: r2, size: 0.5', null, WORKING),
  row('set-batteries: all, to: 8', 'battery-critical', WORKING),

  row('change-members: r2, how: remove', 'member-removed r2', { stays: true }),
  row('repair: r2, how: remove, by: r1', null, { note: 'refused' }),
  row('reconcile: r1', null),
  row('release-pad: p1', null),
  row('carry: r2', null),
  row('hold-robot: r2', null, SHORT),
  row('park-robot: r2', null, LONG),
  row('disable-robot: r2', 'held-on-pad r2', SHORT),
  row('disable-robot: r2', null, { ...SHORT, ...WORKING }),
  row('plug-in: r2', 'charging-off-dock r2', {
    ...SHORT,
    ...WORKING,
    settings: 'battery: { sensor: true }',
  }),
  row('charge-robot: r2', null, WORKING),
  row('release-robot: r2', null),
  row('charge-pad: p1', null, SHORT),
  row('ignore-alarms: all', null, SHORT),
  row('lead: r2', null),
  row('shut-down: all', null, SHORT),
  row('back-up: r2', null),
  row('heal: all', null),
  row('settle: all', null),
];

/** These combine the faults above, except for `batteries`. That and `people` have their own tests. */
export const NOT_SINGLE: readonly FaultName[] = [
  'ambush',
  'lasting',
  'batteries',
  'people',
  'repairs',
  'everything',
];
