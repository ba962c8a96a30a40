/** One card per pad, with its occupant and its queue. */

import { useState } from 'preact/hooks';
import { blockers } from '../../view/blockers.ts';
import type { ChargesAnswer } from '../../view/charges.ts';
import { compareIds } from '../../view/format.ts';
import { isPassive } from '../../view/guards.ts';
import { isCurrent, isUnheard, namesOf, statusOf } from '../../view/members.ts';
import type { PadView, RobotView, SwarmView, WaitView } from '../../view/view.ts';
import { lookup } from '../lookup.ts';
import { MemberLink, useName } from '../member-name.tsx';
import { memberHash } from '../route.ts';
import { useView, useViewEachSecond } from '../store.ts';
import { Table } from '../table.tsx';
import { DAY_MS, useRecent } from '../timeline/use-history-query.ts';
import { Age, Expected, Moment } from './ages.tsx';
import { Battery } from './battery.tsx';
import { ChargeCount } from './charges.tsx';
import { MemberMarks, WaitReason } from './member-marks.tsx';
import { Pager } from './pager.tsx';
import { Phase } from './phase.tsx';
import { pageOf } from './robot-order.ts';
import { softwareText } from './software.tsx';
import { statusLabel, vacancyLabel } from './status.ts';
import './pads.css';

const PER_PAGE = 12;
/** The pad's panel shows the rest of the queue. */
const QUEUE_SHOWN = 6;

export function Pads({ zone, text }: { readonly zone: string | null; readonly text: string }) {
  const [turned, turn] = useState(0);
  // This picks up added or removed pads. The cards update themselves.
  const ids = padIds(useViewEachSecond(), zone, text);
  const page = pageOf(ids, turned, PER_PAGE);
  const hasHistory = useView((view) => view?.hub.historyBytes != null);
  const { answer, problem } = useRecent<ChargesAnswer>(hasHistory ? 'charges' : null, DAY_MS);
  const charges = hasHistory && problem === null ? answer : null;
  const pager = (at: 'top' | 'bottom') => <Pager what="pads" at={at} page={page} turn={turn} />;
  return (
    <section aria-labelledby="pads-title">
      <div class="section-head">
        <h2 id="pads-title">Pads</h2>
        {pager('top')}
      </div>
      {ids.length === 0 && <p class="notice">No pads{text === '' ? '' : ' match the search'}.</p>}
      <ul class="pads">
        {page.items.map((id) => (
          <PadCard key={id} id={id} charges={charges} />
        ))}
      </ul>
      {pager('bottom')}
    </section>
  );
}

/** The zone's pads whose name, occupant or queue matches the text. Dismissed and retired pads come last. */
function padIds(view: SwarmView | null, zone: string | null, text: string): readonly string[] {
  const wanted = text.trim().toLowerCase();
  const nameOf = namesOf(view);
  return Object.values(view?.pads ?? {})
    .filter((pad) => !pad.corridor && (zone === null || pad.zone === zone))
    .filter(
      (pad) =>
        wanted === '' ||
        [pad.id, pad.occupant?.robot ?? '', ...pad.queue.map(({ robot }) => robot)]
          .flatMap((id) => [id, nameOf(id)])
          .some((word) => word.toLowerCase().includes(wanted)),
    )
    .sort(
      (a, b) =>
        Number(a.retired ?? a.looked) - Number(b.retired ?? b.looked) ||
        compareIds(nameOf(a.id), nameOf(b.id)),
    )
    .map(({ id }) => id);
}

interface CardProps {
  readonly id: string;
  /** The last day's charges of all pads; null without a history. */
  readonly charges: ChargesAnswer | null;
}

function PadCard({ id, charges }: CardProps) {
  const pad = useView((view) => lookup(view?.pads, id), [id]);
  const manyZones = useView((view) => Object.keys(view?.zones ?? {}).length > 1);
  if (pad === null) return null;
  const silent = pad.online === false || pad.stale;
  const counts = lookup(charges?.pads, id);
  return (
    <li class="pad" data-silent={silent ? 'yes' : 'no'} data-occupied={pad.occupant ? 'yes' : 'no'}>
      <header>
        <h3>
          <MemberLink id={id} />
        </h3>
        {manyZones && <span class="muted">{pad.zone}</span>}
        <MemberMarks member={pad} />
        {pad.software && (
          <span class="muted secondary pad-software">Roost {softwareText(pad)}</span>
        )}
      </header>
      <Occupant pad={pad} />
      <Queue pad={pad} shown={QUEUE_SHOWN} />
      {charges !== null && (
        <ChargeCount counts={counts ? [counts] : []} fromMs={charges.fromMs} period="24 h" />
      )}
    </li>
  );
}

/** The pad's occupant, and any robots that went offline on it, even if their leases have ended. */
export function Occupant({ pad }: { readonly pad: PadView }) {
  const { occupant } = pad;
  // After a power cut, only the pad remembers its robot.
  const last = occupant?.robot ?? pad.leftBehind ?? '';
  const isSilent = useRobot(last, (one) => isUnheard(one) || one.unknown === 'no-data');
  const lost = isSilent ? [...new Set([...pad.lost, last])] : pad.lost;
  const isLost = occupant === null ? lost.length > 0 : lost.includes(occupant.robot);
  return (
    <>
      {isLost ? null : occupant === null ? (
        <p class="occupant">
          <Vacancy pad={pad} />
        </p>
      ) : (
        <p class="occupant">
          <span class="occupant-name">
            <MemberLink id={occupant.robot} />
          </span>
          <RobotShort id={occupant.robot} />
          {!occupant.isSinceUnknown && (
            <span class="occupant-since">
              admitted at <Moment atMs={occupant.sinceMs} />
            </span>
          )}
        </p>
      )}
      {lost.map((id) => (
        <p key={id} class="occupant lost">
          <span class="occupant-name">
            <MemberLink id={id} />
          </span>
          <strong class="bad">Not reporting, may be blocking the pad</strong>
        </p>
      ))}
    </>
  );
}

function Vacancy({ pad }: { readonly pad: PadView }) {
  const view = useViewEachSecond();
  const blocker = view && blockers(view).get(pad.id);
  if (blocker)
    return (
      <>
        <span class="occupant-name">
          <MemberLink id={blocker.robot} />
        </span>
        <RobotShort id={blocker.robot} />
        <strong class="bad">{blocker.isCertain ? 'Blocking the pad' : 'May be on this pad'}</strong>
      </>
    );
  const robots = Object.values(view?.robots ?? {});
  return <span class="occupant-name free">{vacancyLabel(pad, robots)}</span>;
}

function RobotShort({ id }: { readonly id: string }) {
  const robot = useRobot(id, (one) => one);
  if (robot === null) return <span class="unknown">No data yet</span>;
  return (
    <>
      <Phase robot={robot} />
      <Battery percent={robot.battery} />
    </>
  );
}

export function Queue({ pad, shown }: { readonly pad: PadView; readonly shown: number }) {
  if (pad.queue.length === 0) {
    const isKnown = isPassive(pad) || isCurrent(pad);
    return isKnown && !pad.retired && <p class="queue-empty">The queue is empty.</p>;
  }
  const more = pad.queue.length - shown;
  return (
    <>
      <Obstacle pad={pad} />
      <Table
        class="queue"
        caption={`Queue of ${pad.name ?? pad.id}`}
        heads={['Queue', 'Battery', 'Queued for', 'ETA']}
        numeric={['Queued for', 'ETA']}
      >
        {pad.queue.slice(0, shown).map((wait) => (
          <QueueRow key={wait.robot} wait={wait} />
        ))}
      </Table>
      {more > 0 && (
        <p class="queue-more">
          <a href={memberHash(pad.id)}>
            and {more} more<span class="visually-hidden"> at {pad.name ?? pad.id}</span>
          </a>
        </p>
      )}
    </>
  );
}

/** What keeps the first robot in the queue from the pad. The robot table has each robot's reason. */
function Obstacle({ pad }: { readonly pad: PadView }) {
  const { robot } = pad.queue[0]!;
  const waiting = useRobot(robot, (one) => one.waiting);
  const name = useName(robot);
  if (waiting?.pad !== pad.id || waiting.reason === 'queue') return null;
  return (
    <p>
      {name} is waiting:
      <WaitReason waiting={waiting} />
    </p>
  );
}

function QueueRow({ wait }: { readonly wait: WaitView }) {
  const { robot, sinceMs, expectedMs } = wait;
  const battery = useRobot(robot, (one) => one.battery);
  const status = useRobot(robot, statusOf);
  const isAbsent = status === 'offline' || status === null;
  return (
    <tr>
      <th scope="row">
        <MemberLink id={robot} />
        {(status === 'working' || isAbsent) && (
          <>
            {' '}
            <span class="mark">{statusLabel(status)}</span>
          </>
        )}
      </th>
      <td>
        <Battery percent={battery} />
      </td>
      <td class="numeric">
        <Age sinceMs={sinceMs} />
      </td>
      <td class="numeric">
        <Expected inMs={isAbsent ? null : expectedMs} />
      </td>
    </tr>
  );
}

/** Selects part of a robot's record. Null for an unknown robot. */
function useRobot<T>(id: string, select: (robot: RobotView) => T): T | null {
  const selectIn = (robot: RobotView | null) => robot && select(robot);
  return useView((view) => selectIn(lookup(view?.robots, id)), [id]);
}
