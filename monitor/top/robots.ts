/** Filters and sorts the robots that `roost top` shows. */
import { compareIds } from '../view/order.ts';
import type { RobotView, SwarmView } from '../view/view.ts';
import { phaseWord } from '../view/words.ts';
import type { Look, Sort } from './look.ts';

/** The robots that match the search and the zone, in the selected order. */
export function chosenRobots(view: SwarmView, look: Look): RobotView[] {
  const wanted = look.search.toLowerCase();
  return Object.values(view.robots)
    .filter(({ zone }) => look.zone === null || zone === look.zone)
    .filter(({ id, phase, zone }) =>
      `${id} ${phaseWord(phase)} ${zone ?? ''}`.toLowerCase().includes(wanted),
    )
    .sort((a, b) => compare(look.sort, a, b) || compareIds(a.id, b.id));
}

function compare(sort: Sort, a: RobotView, b: RobotView): number {
  switch (sort) {
    case 'name':
      return 0;
    case 'battery':
      return (a.battery ?? 101) - (b.battery ?? 101);
    case 'phase':
      return (a.phase ?? '~').localeCompare(b.phase ?? '~');
    case 'queue':
      return turn(a) - turn(b);
  }
}

/** Sort key: robots on a pad, then waiting robots in queue order, then the rest. */
function turn({ pad, wait }: RobotView): number {
  if (pad !== null) return 0;
  if (wait === null) return Number.MAX_SAFE_INTEGER;
  return wait.place ?? Number.MAX_SAFE_INTEGER - 1;
}
