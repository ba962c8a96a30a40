/** The details panel of a robot or a pad, with its commands. */
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { formatDuration, waitText } from '../../view/format.ts';
import type { LinkReport } from '../../view/telemetry.ts';
import type { PadView, RobotView } from '../../view/view.ts';
import type { Access } from '../access.ts';
import { lookup } from '../lookup.ts';
import { MemberLink, useNamed } from '../member-name.tsx';
import { navigate } from '../route.ts';
import type { Store } from '../store.ts';
import { useView } from '../use-view.ts';
import { Age, Expected, Heard, Moment } from './ages.tsx';
import { Battery } from './battery.tsx';
import { Commands } from './commands.tsx';
import { MemberHistory } from './member-history.tsx';
import { MemberMarks } from './member-marks.tsx';
import { Occupant, Queue } from './pads.tsx';
import { QueuePosition, RobotStatus } from './robots.tsx';
import { isCurrent, statusOf } from './status.ts';
import './member-panel.css';

interface Props {
  readonly id: string;
  readonly store: Store;
  readonly access: Access;
}

export function MemberPanel({ id, store, access }: Props) {
  const dialog = useRef<HTMLDialogElement>(null);
  const robot = useView(store, (view) => lookup(view?.robots, id), [id]);
  const pad = useView(store, (view) => lookup(view?.pads, id), [id]);
  useLayoutEffect(() => {
    dialog.current?.showModal();
    // Closing the dialog before it is removed returns the focus to where it was.
    return () => dialog.current?.close();
  }, []);
  // The `close` event comes a frame late and would undo any navigation since, so the route changes
  // on `cancel`. `close` covers browsers that skip `cancel`; a removed panel ignores it.
  const leave = () => {
    if (dialog.current !== null) navigate('#swarm');
  };
  const member = robot ?? pad;
  const title = robot !== null ? 'Robot' : pad === null ? '' : pad.corridor ? 'Corridor' : 'Pad';
  return (
    <dialog
      ref={dialog}
      class="panel"
      aria-labelledby="panel-title"
      onCancel={leave}
      onClose={leave}
    >
      <header class="panel-head">
        <h2 id="panel-title">
          {title} {member?.name ?? id}
        </h2>
        <button type="button" class="quiet" onClick={leave}>
          Close
        </button>
      </header>
      <NotLive store={store} />
      {member === null && (
        <p class="notice">Unknown member {id}. It may have been removed from the swarm.</p>
      )}
      {member !== null && <MemberMarks member={member} store={store} />}
      {robot !== null && <RobotFacts robot={robot} store={store} />}
      {pad !== null && (
        <>
          <Occupant pad={pad} store={store} />
          <Queue pad={pad} store={store} shown={Number.POSITIVE_INFINITY} />
        </>
      )}
      {member?.links && <Links links={member.links} />}
      {member !== null && <Commands member={member} store={store} access={access} />}
      {robot !== null && <MemberHistory store={store} kind="robot" id={id} />}
      {pad?.corridor === false && <MemberHistory store={store} kind="pad" id={id} />}
      {member !== null && (
        <details class="panel-more">
          <summary>Diagnostics</summary>
          {robot !== null && <RobotDetails robot={robot} />}
          {pad !== null && <PadDetails pad={pad} />}
          <MemberDetails member={member} store={store} />
        </details>
      )}
    </dialog>
  );
}

/** Repeats the live banner, which the panel covers. */
function NotLive({ store }: { readonly store: Store }) {
  if (store.live.value.up) return null;
  return (
    <p class="not-live">
      Not live since <Moment store={store} atMs={store.live.value.sinceMs} />. This is the last
      known state.
    </p>
  );
}

function RobotFacts({ robot, store }: { readonly robot: RobotView; readonly store: Store }) {
  const { phaseSinceMs, battery, charging, waiting, heardAtMs, runSeconds, chargeSeconds } = robot;
  const wait = robot.online === false ? null : robot.wait;
  const reported = waiting && waitText(waiting);
  const reason = useNamed(store, reported?.label ?? '');
  const hint = useNamed(store, reported?.hint ?? '');
  return (
    <Facts>
      <Fact name="Status">
        <RobotStatus robot={robot} store={store} />
        {phaseSinceMs !== null && statusOf(robot) === robot.phase && (
          <>
            {' '}
            for <Age store={store} sinceMs={phaseSinceMs} />
          </>
        )}
      </Fact>
      <Fact name="Battery">
        <Battery percent={battery} />
        {charging === false && isCurrent(robot) && robot.place === 'docked' && ', not charging'}
      </Fact>
      {runSeconds !== undefined && (
        <Fact name="Running time">{formatDuration(1000 * runSeconds)} on a full battery</Fact>
      )}
      {chargeSeconds !== undefined && (
        <Fact name="Charging time">{formatDuration(1000 * chargeSeconds)} from empty to full</Fact>
      )}
      {(wait ?? waiting) !== null && (
        <Fact name="Queue">
          <QueuePosition store={store} robot={robot} />
        </Fact>
      )}
      {reported !== null && (
        <Fact name="Reason">
          {reason}
          {reported.hint !== null && <p class="muted">{hint}</p>}
        </Fact>
      )}
      {wait !== null && (
        <>
          <Fact name="Queued for">
            <Age store={store} sinceMs={wait.sinceMs} />
          </Fact>
          <Fact name="ETA">
            <Expected store={store} inMs={wait.expectedMs} />
          </Fact>
        </>
      )}
      <Fact name="Last update">
        <Heard store={store} sinceMs={heardAtMs} />
      </Fact>
    </Facts>
  );
}

function Links({ links }: { readonly links: readonly LinkReport[] }) {
  return (
    <Facts>
      <Fact name="Links">
        <ul class="panel-links">
          {links.map(({ name, up, reason }) => (
            <li key={name} data-up={up ? 'yes' : 'no'}>
              <strong>{up ? 'Up' : 'Down'}</strong> {name}
              {reason !== null && <p class="muted">{reason}</p>}
            </li>
          ))}
        </ul>
      </Fact>
    </Facts>
  );
}

function RobotDetails({ robot }: { readonly robot: RobotView }) {
  const { place: dockState, wait, entries } = robot;
  return (
    <Facts>
      <Fact name="Dock state">{dockState ?? 'unknown'}</Fact>
      {wait !== null && (
        <Fact name="Urgency">
          <Urgency urgency={wait.urgency} />
        </Fact>
      )}
      <Fact name="Admissions">{entries}</Fact>
    </Facts>
  );
}

function PadDetails({ pad }: { readonly pad: PadView }) {
  const { power, contact, fence, holder, guard, entries } = pad;
  return (
    <Facts>
      <Fact name="Power">{power === null ? 'unknown' : power ? 'on' : 'off'}</Fact>
      <Fact name="Contact">{contact === null ? 'not reported' : contact ? 'closed' : 'open'}</Fact>
      <Fact name="Fence">{fence?.join('.') ?? 'none'}</Fact>
      <Fact name="Token holder">{holder ?? 'unknown'}</Fact>
      <Fact name="Guarded by">{guard ?? 'unknown'}</Fact>
      <Fact name="Admissions">{entries}</Fact>
    </Facts>
  );
}

function MemberDetails({
  member,
  store,
}: {
  readonly member: RobotView | PadView;
  readonly store: Store;
}) {
  const { health, clock, leader, epoch, heardAtMs, zone, standing, boot, via } = member;
  const dropped = Object.entries(health.dropped);
  return (
    <Facts>
      <Fact name="Last update">
        <Heard store={store} sinceMs={heardAtMs} />
      </Fact>
      <Fact name="ID">{member.id}</Fact>
      <Fact name="Zone">{zone ?? 'unknown'}</Fact>
      <Fact name="Leader">
        {leader ?? 'unknown'}
        {epoch !== null && `, epoch ${epoch}`}
      </Fact>
      <Fact name="Membership">{standing ?? 'unknown'}</Fact>
      <Fact name="Boot number">{boot ?? 'unknown'}</Fact>
      {via !== null && (
        <Fact name="Gateway">
          <MemberLink store={store} id={via} />
        </Fact>
      )}
      <Fact name="Frames sent">{health.sent ?? 'not reported'}</Fact>
      <Fact name="Frames received">{health.heard ?? 'not reported'}</Fact>
      <Fact name="Frames dropped">
        {dropped.map(([why, count]) => `${count} ${why}`).join(', ') || 'none reported'}
      </Fact>
      <Fact name="Retransmissions">{health.retries ?? 'not reported'}</Fact>
      <Fact name="Round trip">
        {health.roundTripMs === null ? 'not reported' : `${Math.round(health.roundTripMs)} ms`}
      </Fact>
      {Object.entries(health.tokenAgeMs).map(([pad, ageMs]) => (
        <Fact key={pad} name={`Token age (${pad})`}>
          {formatDuration(ageMs)} at the last update
        </Fact>
      ))}
      <Fact name="Clock offset">
        {clock === null
          ? 'not reported'
          : `${signed(clock.offsetMs)} ms from the monitor${clock.driftPpm === null ? '' : `, ${signed(clock.driftPpm)} ppm`}`}
      </Fact>
    </Facts>
  );
}

function signed(value: number): string {
  const rounded = Math.round(value * 10) / 10;
  return rounded > 0 ? `+${rounded}` : `${rounded}`;
}

function Facts({ children }: { readonly children: ComponentChildren }) {
  return <dl class="panel-facts">{children}</dl>;
}

function Fact({ name, children }: { readonly name: string; readonly children: ComponentChildren }) {
  return (
    <div>
      <dt>{name}</dt>
      <dd>{children}</dd>
    </div>
  );
}

const URGENCY_LABELS = ['routine', 'low', 'high', 'critical'];
const MAX_URGENCY = 3;

/** A request's urgency as pips and a label, from 0 (routine) to 3 (parked and waiting). */
function Urgency({ urgency }: { readonly urgency: number | null }) {
  if (urgency === null) return <span class="unknown">unknown</span>;
  return (
    <span class="urgency" data-urgency={urgency}>
      <svg viewBox="0 0 17 8" aria-hidden="true">
        {[1, 2, MAX_URGENCY].map((step) => (
          <rect
            key={step}
            class={step <= urgency ? 'pip-on' : 'pip-off'}
            x={(step - 1) * 6 + 0.5}
            y={0.5}
            width="4"
            height="7"
          />
        ))}
      </svg>
      {URGENCY_LABELS[urgency] ?? `urgency ${urgency}`}
    </span>
  );
}
