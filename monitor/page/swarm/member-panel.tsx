/** The details panel of a robot or a pad, with its commands. */

import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { formatWholeSeconds } from '../../view/format.ts';
import { isCurrent, statusOf } from '../../view/members.ts';
import type { Reported } from '../../view/telemetry.ts';
import type { RobotView } from '../../view/view.ts';
import type { OutputLine, ProgramOutput } from '../../view/wire.ts';
import { access } from '../access.ts';
import { errorOf } from '../command-answer.ts';
import { Lazy } from '../lazy.tsx';
import { lookup } from '../lookup.ts';
import { closePanel } from '../route.ts';
import { store, useView } from '../store.ts';
import { Age, Expected, Heard, Moment } from './ages.tsx';
import { Battery } from './battery.tsx';
import { Commands } from './commands.tsx';
import { Fact, PanelFacts } from './facts.tsx';
import { MemberMarks, useWaitText } from './member-marks.tsx';
import { Occupant, Queue } from './pads.tsx';
import { QueuePosition, RobotStatus } from './robots.tsx';
import { SoftwareFacts } from './software.tsx';
import './member-history.css';
import './member-panel.css';

const loadAvailability = async () => (await import('./availability.tsx')).Availability;
const loadBattery = async () => (await import('./battery-facts.tsx')).BatteryKnowledge;
const loadDiagnostics = async () => (await import('./member-diagnostics.tsx')).Diagnostics;
const loadHistory = async () => (await import('./member-history.tsx')).MemberHistory;

export function MemberPanel({ id }: { readonly id: string }) {
  const dialog = useRef<HTMLDialogElement>(null);
  const isLeaving = useRef(false);
  const robot = useView((view) => lookup(view?.robots, id), [id]);
  const pad = useView((view) => lookup(view?.pads, id), [id]);
  useLayoutEffect(() => {
    dialog.current?.showModal();
    // Closing the dialog before it is removed returns the focus to where it was.
    return () => dialog.current?.close();
  }, []);
  // The dialog stays open until the route has changed. `close` covers browsers that skip `cancel`.
  const leave = (event: Event) => {
    event.preventDefault();
    if (dialog.current === null || isLeaving.current) return;
    isLeaving.current = true;
    closePanel();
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
      <NotLive />
      {member === null && (
        <p class="notice">Unknown member {id}. It may have been removed from the swarm.</p>
      )}
      {member !== null && <MemberMarks member={member} />}
      {robot !== null && <RobotFacts robot={robot} />}
      {robot?.available !== undefined && (
        <Lazy what="availability" load={loadAvailability} props={{ robot }} />
      )}
      {pad !== null && (
        <>
          <Occupant pad={pad} />
          <Queue pad={pad} shown={Number.POSITIVE_INFINITY} />
        </>
      )}
      {member !== null && <SoftwareFacts member={member} />}
      {member?.links && <Links links={member.links} />}
      {member !== null && <Commands member={member} />}
      {robot !== null && <Lazy what="battery details" load={loadBattery} props={{ robot }} />}
      {(robot !== null || pad?.corridor === false) && (
        <Lazy
          what="logbook"
          load={loadHistory}
          props={{ id, kind: robot ? 'robot' : 'pad' } as const}
        />
      )}
      {member?.software && store.commands.value && <OutputSection id={id} />}
      {member !== null && <Lazy what="diagnostics" load={loadDiagnostics} props={{ member }} />}
    </dialog>
  );
}

/** Repeats the live banner, which the panel covers. */
function NotLive() {
  if (store.live.value.up) return null;
  return (
    <p class="not-live">
      Not live since <Moment atMs={store.live.value.sinceMs} />. This is the last known state.
    </p>
  );
}

function RobotFacts({ robot }: { readonly robot: RobotView }) {
  const { phaseSinceMs, battery, charging, waiting, heardAtMs } = robot;
  const wait = robot.online === false ? null : robot.wait;
  const reported = useWaitText(waiting);
  return (
    <PanelFacts>
      <Fact name="Status">
        <RobotStatus robot={robot} />
        {phaseSinceMs !== null && statusOf(robot) === robot.phase && (
          <>
            {' '}
            for <Age sinceMs={phaseSinceMs} />
          </>
        )}
      </Fact>
      <Fact name="Battery">
        <Battery percent={battery} />
        {charging === false && isCurrent(robot) && robot.place === 'docked' && ', not charging'}
      </Fact>
      <ChargeEnd robot={robot} />
      {wait !== null && (
        <Fact name="Queue">
          <QueuePosition robot={robot} />
        </Fact>
      )}
      {reported !== null && (
        <Fact name="Reason">
          {reported.label}
          {reported.hint !== null && <p class="muted">{reported.hint}</p>}
        </Fact>
      )}
      {wait !== null && (
        <>
          <Fact name="Queued for">
            <Age sinceMs={wait.sinceMs} />
          </Fact>
          <Fact name="ETA">
            <Expected inMs={wait.expectedMs} />
          </Fact>
        </>
      )}
      <Fact name="Last update">
        <Heard sinceMs={heardAtMs} />
      </Fact>
    </PanelFacts>
  );
}

function ChargeEnd({ robot }: { readonly robot: RobotView }) {
  if (statusOf(robot) !== 'charging' || robot.standby) return null;
  const leftMs = (robot.chargeEndsAtMs ?? 0) - store.nowMs.value;
  const isKnown = leftMs > 0 && store.live.value.up;
  return (
    <Fact name="Charge ends">
      {isKnown ? `in about ${formatWholeSeconds(leftMs)}` : <span class="unknown">unknown</span>}
    </Fact>
  );
}

function Links({ links }: { readonly links: Reported<'links'> }) {
  return (
    <PanelFacts>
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
    </PanelFacts>
  );
}

const POLL_MS = 1000;
/** As many as a member keeps. */
const MAX_LINES = 1000;

/** The prints and tracebacks of a member's program, which are fetched only while they are shown. */
function OutputSection({ id }: { readonly id: string }) {
  const hasToken = access.hasToken.value;
  const [isOpen, setOpen] = useState(false);
  return (
    <details class="panel-more" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>Program output</summary>
      {!hasToken && (
        <p class="muted">Output can contain secrets, so it requires a token that can command.</p>
      )}
      {hasToken && isOpen && <Lines key={id} id={id} />}
    </details>
  );
}

function Lines({ id }: { readonly id: string }) {
  const [lines, setLines] = useState<readonly OutputLine[]>([]);
  const [problem, setProblem] = useState<string | null>(null);
  useEffect(() => {
    let isShown = true;
    const poll = async (cursor: string): Promise<void> => {
      if (!isShown) return;
      const output = await fetchOutput(id, cursor);
      const hasFailed = typeof output === 'string';
      setProblem(hasFailed ? output : null);
      if (!hasFailed) setLines((known) => [...known, ...output.lines].slice(-MAX_LINES));
      setTimeout(poll, POLL_MS * (hasFailed ? 5 : 1), hasFailed ? cursor : output.cursor);
    };
    void poll('');
    return () => {
      isShown = false;
    };
  }, [id]);
  return (
    <>
      {problem !== null && <p class="notice">No output: {problem}.</p>}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a keyboard must be able to scroll it */}
      <section class="program-output" aria-label="Output, oldest first" tabIndex={0}>
        <pre>
          {lines.map(({ atMs, kind, text }, index) => (
            <span
              key={index}
              data-kind={kind}
              title={new Date(atMs).toLocaleString()}
            >{`${text}\n`}</span>
          ))}
        </pre>
      </section>
    </>
  );
}

async function fetchOutput(id: string, cursor: string): Promise<ProgramOutput | string> {
  const reply = await access.request(`api/output?${new URLSearchParams({ member: id, cursor })}`);
  if (reply === null) return 'the monitor did not respond';
  if (reply.status === 200) return JSON.parse(reply.text);
  return errorOf(reply.text) ?? `the monitor returned HTTP ${reply.status}`;
}
