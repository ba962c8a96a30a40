/**
 * The robot table, with sorting, search and pagination.
 *
 * Each row subscribes to its own robot's record, so the cost of a delta does not grow with the
 * number of robots that are not shown.
 */

import { useState } from 'preact/hooks';
import { plural } from '../../view/format.ts';
import type { RobotView } from '../../view/view.ts';
import { access } from '../access.ts';
import { Lazy } from '../lazy.tsx';
import { lookup } from '../lookup.ts';
import { MemberLink } from '../member-name.tsx';
import { useView, useViewEachSecond } from '../store.ts';
import { Age, Expected } from './ages.tsx';
import { Battery } from './battery.tsx';
import { MemberMarks, WaitReason } from './member-marks.tsx';
import { Pager } from './pager.tsx';
import { Phase } from './phase.tsx';
import {
  orderRobots,
  pageOf,
  type RobotColumn,
  type RobotFilter,
  type Sorting,
} from './robot-order.ts';
import { softwareText } from './software.tsx';
import './robots.css';

const loadCommands = async () => (await import('./fleet-commands.tsx')).FleetCommands;

const PER_PAGE = 50;

interface Column {
  readonly by: RobotColumn;
  readonly title: string;
  /** A secondary column is hidden on narrow screens. The robot's panel has the value too. */
  readonly look?: string;
}

const COLUMNS: readonly Column[] = [
  { by: 'id', title: 'Robot' },
  { by: 'zone', title: 'Zone', look: 'secondary' },
  { by: 'phase', title: 'Status' },
  { by: 'battery', title: 'Battery' },
  { by: 'place', title: 'Queue' },
  { by: 'wait', title: 'Queued for', look: 'numeric secondary' },
  { by: 'expected', title: 'ETA', look: 'numeric secondary' },
  { by: 'software', title: 'Roost version', look: 'numeric secondary' },
];

export function Robots({ filter }: { readonly filter: RobotFilter }) {
  const { zone, text, phase } = filter;
  const [sorting, setSorting] = useState<Sorting>({ by: 'id', descending: false });
  const [turned, turn] = useState(0);
  const latest = useViewEachSecond();
  const ids = latest ? orderRobots(latest, filter, sorting) : [];
  const page = pageOf(ids, turned, PER_PAGE);
  const isCut = zone !== null || phase !== null || text.trim() !== '';
  const all = useView((view) => Object.keys(view?.robots ?? {}).length);
  const manyZones = useView((view) => Object.keys(view?.zones ?? {}).length > 1);
  const columns = COLUMNS.filter(({ by }) => by !== 'zone' || (manyZones && zone === null));
  const sort = (by: RobotColumn) => {
    setSorting({ by, descending: sorting.by === by && !sorting.descending });
    turn(0);
  };
  const head = ({ by, title, look = '' }: Column) => {
    const mine = sorting.by === by;
    const direction = sorting.descending ? 'descending' : 'ascending';
    return (
      <th key={by} scope="col" class={look} {...(mine && { 'aria-sort': direction })}>
        <button type="button" onClick={() => sort(by)}>
          {title}
          <svg viewBox="0 0 8 8" aria-hidden="true" class={mine ? 'sort-on' : 'sort-off'}>
            <path d={mine && sorting.descending ? 'M1 2h6L4 7z' : 'M1 6h6L4 1z'} />
          </svg>
        </button>
      </th>
    );
  };
  const pager = (at: 'top' | 'bottom') => <Pager what="robots" at={at} page={page} turn={turn} />;
  return (
    <section aria-labelledby="robots-title">
      <div class="section-head">
        <h2 id="robots-title">Robots</h2>
        {pager('top')}
      </div>
      {access.hasToken.value && <Lazy what="commands" load={loadCommands} props={{ ids }} />}
      <div class="scroll">
        <table class="robots">
          <caption class={isCut ? '' : 'visually-hidden'}>
            {isCut && `${page.count} of `}
            {plural(all, 'robot')}
          </caption>
          <thead>
            <tr>{columns.map(head)}</tr>
          </thead>
          <tbody>
            {page.items.map((id) => (
              <RobotRow key={id} id={id} zone={columns.length === COLUMNS.length} />
            ))}
          </tbody>
        </table>
      </div>
      {pager('bottom')}
    </section>
  );
}

function RobotRow({ id, zone }: { readonly id: string; readonly zone: boolean }) {
  const robot = useView((view) => lookup(view?.robots, id), [id]);
  if (robot === null) return null;
  const wait = robot.online === false ? null : robot.wait;
  const silent = robot.online === false || robot.stale;
  return (
    <tr data-silent={silent ? 'yes' : 'no'}>
      <th scope="row">
        <MemberLink id={id} /> <MemberMarks member={robot} />
      </th>
      {zone && <td class="secondary">{robot.zone ?? <span class="unknown">unknown</span>}</td>}
      <td>
        <RobotStatus robot={robot} />
      </td>
      <td>
        <Battery percent={robot.battery} />
      </td>
      <td>
        <QueuePosition robot={robot} />
        <WaitReason waiting={robot.waiting} />
      </td>
      <td class="numeric secondary">{wait !== null && <Age sinceMs={wait.sinceMs} />}</td>
      <td class="numeric secondary">{wait !== null && <Expected inMs={wait.expectedMs} />}</td>
      <td class="numeric secondary muted">{softwareText(robot)}</td>
    </tr>
  );
}

/** `Charging at p1`. A docking robot is not on its pad yet, so the word is "at". */
export function RobotStatus({ robot }: { readonly robot: RobotView }) {
  return (
    <>
      <Phase robot={robot} />
      {robot.pad !== null && (
        <>
          {' '}
          at <MemberLink id={robot.pad} />
        </>
      )}
    </>
  );
}

export function QueuePosition({ robot }: { readonly robot: RobotView }) {
  if (robot.wait === null || robot.online === false) return null;
  const { place: position, pad } = robot.wait;
  return (
    <>
      {position === null ? 'Request' : <span class="number">{ordinal(position)}</span>} for{' '}
      <MemberLink id={pad} />
    </>
  );
}

/** `1st`, `2nd`, `11th` */
function ordinal(position: number): string {
  const tens = position % 100;
  const ends = tens >= 11 && tens <= 13 ? 'th' : (['th', 'st', 'nd', 'rd'][position % 10] ?? 'th');
  return `${position}${ends}`;
}
