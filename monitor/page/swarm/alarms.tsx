/**
 * Lists active alarms with their ages and suggested fixes. Critical alarms appear at the top of the
 * page and warnings below the robots. An empty list renders nothing.
 */
import { useSignal } from '@preact/signals';
import { plural } from '../../view/format.ts';
import type { AlarmView, SwarmView } from '../../view/view.ts';
import { memberHash } from '../route.ts';
import type { Store } from '../store.ts';
import { clock } from '../times.ts';
import { useView } from '../use-view.ts';
import { Age } from './ages.tsx';
import './alarms.css';

const SHOWN = 5;
const NONE: readonly AlarmView[] = [];

type Severity = AlarmView['severity'];

const TITLES: Readonly<Record<Severity, string>> = {
  critical: 'Needs you now',
  warning: 'When you have time',
};
const MARKS: Readonly<Record<Severity, string>> = { critical: 'Alarm:', warning: 'Warning:' };
const SIGNS: Readonly<Record<Severity, string>> = {
  critical: 'M5 1h6l4 4v6l-4 4H5l-4-4V5zM7 3.6v5.6h2V3.6zM7 10.6v2h2v-2z',
  warning: 'M8 1l7.4 13.6H.6zM7 5.6v4.8h2V5.6zM7 11.4v1.8h2v-1.8z',
};

/** Omits `broker-down`, which the live banner already shows. */
function alarmsOf(view: SwarmView | null, severity: Severity): readonly AlarmView[] {
  const found = view?.alarms.filter(
    (alarm) => alarm.severity === severity && alarm.kind !== 'broker-down',
  );
  return found?.length ? found : NONE;
}

interface Props {
  readonly store: Store;
  readonly severity: Severity;
}

export function Alarms({ store, severity }: Props) {
  const all = useView(store, (view) => view?.alarms);
  const alarms = all ? alarmsOf(store.view.peek(), severity) : NONE;
  const unfolded = useSignal(false);
  if (alarms.length === 0) return null;
  const shown = unfolded.value ? alarms : alarms.slice(0, SHOWN);
  const title = `${severity}-title`;
  return (
    <section class="alarms" aria-labelledby={title}>
      <h2 id={title}>{TITLES[severity]}</h2>
      <ul>
        {shown.map((alarm) => (
          <Alarm key={alarm.id} alarm={alarm} store={store} />
        ))}
      </ul>
      {alarms.length > SHOWN && (
        <button
          type="button"
          onClick={() => {
            unfolded.value = !unfolded.value;
          }}
        >
          {unfolded.value ? `Show the first ${SHOWN}` : `Show all ${alarms.length}`}
        </button>
      )}
    </section>
  );
}

function Alarm({ alarm, store }: { readonly alarm: AlarmView; readonly store: Store }) {
  const { severity, text, mend, sinceMs } = alarm;
  return (
    <li class="alarm" data-severity={severity}>
      <svg class="alarm-sign" viewBox="0 0 16 16" aria-hidden="true">
        <path d={SIGNS[severity]} fill-rule="evenodd" />
      </svg>
      <div>
        <p class="alarm-text">
          <span class="visually-hidden">{MARKS[severity]} </span>
          {text}
        </p>
        <p class="alarm-mend">{mend}</p>
      </div>
      <p class="alarm-when">
        <Age store={store} sinceMs={sinceMs} />
        <span class="muted"> since {clock(sinceMs)}</span>
        <Where alarm={alarm} store={store} />
      </p>
    </li>
  );
}

function Where({ alarm, store }: { readonly alarm: AlarmView; readonly store: Store }) {
  const manyZones = useView(store, (view) => Object.keys(view?.zones ?? {}).length > 1);
  const ids = [...new Set([alarm.member, alarm.pad])].filter((id) => id !== null);
  return (
    <span class="alarm-where">
      {ids.map((id) => (
        <a key={id} href={memberHash(id)}>
          {id}
        </a>
      ))}
      {ids.length === 0 && manyZones && alarm.zone !== null && `zone ${alarm.zone}`}
    </span>
  );
}

/**
 * A permanent line with the numbers of robots, pads and alarms. Screen readers announce changes.
 */
export function Summary({ store }: { readonly store: Store }) {
  const isLive = store.live.value.up;
  const text = useView(store, (view) => view && summaryOf(view, isLive), [isLive]);
  return (
    <p role="status" class="summary">
      {text}
    </p>
  );
}

/** Omits the alarms while the page is not live, since they are unknown then. */
function summaryOf(view: SwarmView, isLive: boolean): string {
  const robots = Object.values(view.robots).filter(({ member }) => member).length;
  const pads = Object.values(view.pads).filter(({ corridor }) => !corridor).length;
  const alarms = alarmsOf(view, 'critical').length;
  const warnings = alarmsOf(view, 'warning').length;
  const alarmCounts = [
    alarms > 0 || warnings === 0 ? (alarms === 0 ? 'No alarms' : plural(alarms, 'alarm')) : null,
    warnings > 0 ? `${plural(warnings, 'warning')} below` : null,
  ];
  const what = `${plural(robots, 'robot')}, ${plural(pads, 'pad')}`;
  if (!isLive) return `${what}.`;
  return `${what}. ${alarmCounts.filter((part) => part !== null).join(', ')}.`;
}
