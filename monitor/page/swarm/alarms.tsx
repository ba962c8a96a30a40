/** The active alarms: each cause with its consequences beneath it, and the suggested fix. */

import { signal } from '@preact/signals';
import { useEffect, useState } from 'preact/hooks';
import { type AlarmGroup, alarmKey, groupAlarms } from '../../view/alarm-groups.ts';
import { formatList, plural } from '../../view/format.ts';
import { isPassive } from '../../view/guards.ts';
import { isCurrent, isRemoved } from '../../view/members.ts';
import { outageOf } from '../../view/outage.ts';
import type { AlarmView, Severity, SwarmView } from '../../view/view.ts';
import { access } from '../access.ts';
import { NO_BROKER } from '../live.ts';
import { AlarmHelp, Fix } from '../manual-link.tsx';
import { MemberLink } from '../member-name.tsx';
import { store, useView, useViewEachSecond } from '../store.ts';
import { hasUnlistedCauses } from '../tab-title.ts';
import { Moment } from './ages.tsx';
import './alarms.css';

/** The first paint does not wait for the buttons. Without them, a card shows its fix as text. */
const buttons = signal<typeof import('./commands.tsx') | null>(null);
import('./commands.tsx').then(
  (loaded) => {
    buttons.value = loaded;
  },
  () => {},
);

/** Further causes, and further consequences of one cause, are collapsed. */
const SHOWN = 5;

const MARKS: Readonly<Record<Severity, string>> = { critical: 'Alarm:', warning: 'Warning:' };
const SIGNS: Readonly<Record<Severity, string>> = {
  critical: 'M5 1h6l4 4v6l-4 4H5l-4-4V5zM7 3.6v5.6h2V3.6zM7 10.6v2h2v-2z',
  warning: 'M8 1l7.4 13.6H.6zM7 5.6v4.8h2V5.6zM7 11.4v1.8h2v-1.8z',
};

/** `linked` is the key of the alarm that a notification is about. Its card comes first. */
export function Alarms({ linked }: { readonly linked: string | undefined }) {
  const alarms = useView((view) => view?.alarms) ?? [];
  const groups = groupAlarms(alarms);
  const omitted = useView((view) => view?.omittedAlarms ?? 0);
  const [isExpanded, setExpanded] = useState(false);
  const { up, why } = store.live.value;
  // Without the broker, only its own alarm is current. The others are from before the outage.
  const outage = groups.find(({ cause }) => why === NO_BROKER && cause.kind === 'broker-down');
  const id = linked?.replace(/\/\d*$/, '');
  const alarm = alarms.find((one) => one.id === id);
  const rank = ({ cause }: AlarmGroup): number => (cause.id === (alarm?.causedBy ?? id) ? 0 : 1);
  const others = groups.filter((group) => group !== outage).sort((a, b) => rank(a) - rank(b));
  // A browser may open the link in a tab that is scrolled down.
  useEffect(() => {
    if (linked !== undefined) window.scrollTo(0, 0);
  }, [linked]);
  return (
    <>
      {linked !== undefined && up && (!alarm || alarmKey(alarm) !== linked) && (
        <p class="alarm-ended">
          {alarm
            ? 'This alarm was raised again after your notification, so it may have changed.'
            : `The alarm in your notification is no longer ${omitted > 0 ? 'listed' : 'active'}.`}{' '}
          <a href="#history">Show the history</a>
        </p>
      )}
      {outage && (
        <section class="alarms current" aria-label="Broker alarm">
          <ul>
            <Alarm group={outage} />
          </ul>
        </section>
      )}
      {others.length > 0 && (
        <section class="alarms" aria-labelledby="alarms-title">
          <h2 id="alarms-title" class={up ? 'visually-hidden' : ''}>
            {up ? 'Active alarms' : 'Last known alarms'}
          </h2>
          <ul>
            {(isExpanded ? others : others.slice(0, SHOWN)).map((group) => (
              <Alarm key={group.cause.id} group={group} />
            ))}
          </ul>
          {others.length > SHOWN && (
            <button type="button" onClick={() => setExpanded(!isExpanded)}>
              {isExpanded ? 'Show fewer' : `Show ${others.length - SHOWN} more`}
            </button>
          )}
          {omitted > 0 && <p class="muted">{plural(omitted, 'more alarm')} not listed</p>}
        </section>
      )}
    </>
  );
}

interface GroupProps {
  readonly group: AlarmGroup;
}

function Alarm({ group }: GroupProps) {
  const { severity, code, text, sinceMs } = group.cause;
  return (
    <li class="alarm" data-severity={severity} data-code={code}>
      <svg class="alarm-sign" viewBox="0 0 16 16" aria-hidden="true">
        <path d={SIGNS[severity]} fill-rule="evenodd" />
      </svg>
      <div>
        <p class="alarm-text">
          <span class="visually-hidden">{MARKS[severity]} </span>
          {text}
        </p>
        <Advice group={group} />
      </div>
      <p class="alarm-when">
        Since <Moment atMs={sinceMs} />
        {group.cause.isSinceUnknown && ' or earlier'}
        <Where alarm={group.cause} />
      </p>
    </li>
  );
}

/** The consequences, the fix, and its buttons. On a phone, the commands of a fix cannot be typed. */
function Advice({ group: { cause, consequences } }: GroupProps) {
  const view = useViewEachSecond();
  const urgent = consequences.filter(({ severity }) => severity === 'critical');
  const loaded = buttons.value;
  const choices =
    view && loaded && store.commands.value ? loaded.answersTo([cause, ...urgent], view) : [];
  // The button for a dead robot states the whole fix.
  const isBrief =
    access.hasToken.value &&
    choices[0]?.[1].request?.moved &&
    (cause.kind === 'member-silent' || cause.code === 'robot-left-on-pad');
  const [effect, ...effects] = cause.effects ?? [];
  const shown = isBrief ? urgent.filter(({ code }) => code !== 'robot-left-on-pad') : consequences;
  const fix = (
    <p class="alarm-advice">
      <strong>What to do:</strong> <Fix text={cause.mend} /> <AlarmHelp code={cause.code} />
    </p>
  );
  return (
    <>
      {isBrief && effect && <p>{effect}.</p>}
      <Consequences
        group={{ cause: isBrief ? { ...cause, effects: [] } : cause, consequences: shown }}
      />
      {!isBrief && fix}
      {loaded && choices.length > 0 && (
        <div class="alarm-answers">
          {!access.hasToken.value ? (
            <loaded.TokenPrompt />
          ) : (
            <loaded.CommandButtons key={cause.mend} choices={choices} />
          )}
        </div>
      )}
      {isBrief && (
        <details class="alarm-details">
          <summary>Details</summary>
          <Consequences
            group={{
              cause: { ...cause, effects },
              consequences: consequences.filter((one) => !shown.includes(one)),
            }}
          />
          {fix}
        </details>
      )}
    </>
  );
}

function Consequences({ group: { cause, consequences } }: { readonly group: AlarmGroup }) {
  const fixes = [cause, ...consequences].map((one) =>
    one === cause || one.severity === 'critical' ? one.mend : '',
  );
  const items = [
    ...(cause.effects ?? []).map((effect) => <li key={effect}>{effect}</li>),
    ...consequences.map(({ id, code, text, mend, severity }, at) => (
      // A critical consequence, such as a nearly empty battery, may not wait for the main fix.
      <li key={id}>
        {text}
        {severity === 'critical' && fixes.findIndex((fix) => fix.includes(mend)) > at && (
          <Fix text={`. ${mend}`} />
        )}{' '}
        <AlarmHelp code={code} />
      </li>
    )),
  ];
  if (items.length === 0) return null;
  return (
    <>
      <ul class="consequences" aria-label="Consequences">
        {items.slice(0, SHOWN)}
      </ul>
      {items.length > SHOWN && (
        <details>
          <summary>{plural(items.length - SHOWN, 'more consequence')}</summary>
          <ul class="consequences">{items.slice(SHOWN)}</ul>
        </details>
      )}
    </>
  );
}

function Where({ alarm }: { readonly alarm: AlarmView }) {
  const manyZones = useView((view) => Object.keys(view?.zones ?? {}).length > 1);
  const ids = [...new Set([alarm.member, alarm.pad])].filter((id) => id !== null);
  return (
    <span class="alarm-where">
      {ids.map((id) => (
        <MemberLink key={id} id={id} />
      ))}
      {ids.length === 0 && manyZones && alarm.zone !== null && ` zone ${alarm.zone}`}
    </span>
  );
}

/** The numbers of robots, pads and alarms. Screen readers announce changes. */
export function Summary() {
  const isLive = store.live.value.up;
  const outage = useView((view) => (view && isLive ? outageOf(view) : null), [isLive]);
  const text = useView((view) => view && summaryOf(view, isLive), [isLive]);
  return (
    <p role="status" class="summary">
      {outage !== null && <strong class="bad">{outage}. </strong>}
      {text}
    </p>
  );
}

/** Counts causes only, and omits them while the page is not live, since they are unknown then. */
function summaryOf(view: SwarmView, isLive: boolean): string {
  const robots = Object.values(view.robots).filter(({ member }) => member).length;
  const pads = Object.values(view.pads).filter(
    ({ corridor, retired }) => !corridor && !retired,
  ).length;
  const size = `${plural(robots, 'robot')}, ${plural(pads, 'pad')}.`;
  if (!isLive) return size;
  const groups = groupAlarms(view.alarms);
  if (groups.length === 0)
    return outageOf(view) ? size : `${size} ${uncertaintyOf(view) ?? 'No alarms.'}`;
  const critical = groups.filter(({ cause }) => cause.severity === 'critical').length;
  const warnings = groups.length - critical;
  const counts = [critical && plural(critical, 'alarm'), warnings && plural(warnings, 'warning')];
  return `${size} ${hasUnlistedCauses(view) ? 'At least ' : ''}${counts.filter(Boolean).join(', ')}.`;
}

/** Why the lack of alarms proves nothing: many are raised only after a delay. */
function uncertaintyOf(view: SwarmView): string | null {
  const pads = Object.values(view.pads).filter((pad) => !isRemoved(pad) && !pad.looked);
  const members = [...Object.values(view.robots), ...pads.filter((pad) => !isPassive(pad))];
  if (!members.some(isCurrent)) return 'No member is reporting.';
  const names = (some: typeof members): string => formatList(some.map(({ id, name = id }) => name));
  const unknown = members.filter((one) => !isCurrent(one) && !isRemoved(one) && !one.looked);
  if (unknown.length > 0) return `No current data from ${names(unknown)}.`;
  const blocked = pads.filter(
    ({ occupant, waking, contact, leftBehind }) =>
      !occupant && !waking && (contact || leftBehind !== undefined),
  );
  return blocked.length > 0 ? `A robot may be on ${names(blocked)}.` : null;
}
