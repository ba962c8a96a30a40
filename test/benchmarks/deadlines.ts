/** Six robots on two pads should be full at 07:00. The figures do not depend on the machine. */
import { taperFactor } from '../../sim/world/battery-kinds.ts';
import { sum } from '../../src/common/sum.ts';
import { deadlineWeekOf, judgeWeek, type WAYS } from '../sim/plan/deadline-weeks.ts';
import { progress } from './contenders.ts';
import { type Figure, figure } from './figures.ts';

const FIRST_SEED = Number(process.env.ROOST_SEED ?? 14_301);
/** The other ways vary little between weeks. */
const WEEKS = { deadline: 20, park: 3, window: 3 } as const;

/**
 * No planner works more. In this bound, no robot waits for a pad, and each charges at the full
 * current, apart from one taper a day up to 95 %. It docks four times a day, for a minute each.
 */
function workLimit(): number {
  const [workMinutes, chargeMinutes, tapersFrom] = [480, 90, 75];
  const factor = taperFactor({ chemistry: 'li-ion' }, tapersFrom, 95);
  const taperMinutes = ((factor - 1) * (95 - tapersFrom) * chargeMinutes) / 100;
  // The pads' first and second robots rest while the later ones make at least that last charge.
  const restMinutes = taperMinutes + ((95 - tapersFrom) * chargeMinutes) / 100;
  const freeShare = 1 - (taperMinutes + restMinutes + 4) / 1440;
  return (freeShare * workMinutes) / (workMinutes + chargeMinutes);
}

export async function deadlines(): Promise<Figure[]> {
  const figures = Object.entries(WEEKS).flatMap(([way, length]) => {
    const weeks = Array.from({ length }, (_, at) => {
      const week = judgeWeek(deadlineWeekOf(way as keyof typeof WAYS, FIRST_SEED + at));
      if (week.failure) throw new Error(`seed ${FIRST_SEED + at}: ${week.failure.what}`);
      return week;
    });
    const results = weeks.flatMap((week) => week.results);
    const missed = results.filter(({ status }) => status !== 'reached');
    const levels = weeks.flatMap((week) => week.levels);
    const full = levels.filter((level) => level >= 95).length;
    const warned = (all: typeof results) => all.filter(({ warnedMs }) => warnedMs).length;
    progress(
      `${way}: ${full} of ${levels.length} full, ${sum(weeks.map((week) => week.ranEmpty))} empty`,
    );
    if (results.length > 0)
      progress(
        `${results.length} results, ${warned(results)} warned, missed: ${JSON.stringify(missed)}`,
      );
    const of = (name: string, unit: string, value: (week: (typeof weeks)[number]) => number) =>
      figure(`${way}: ${name}`, unit, weeks.map(value));
    return [
      of('time at work', '%', ({ workShare }) => 100 * workShare),
      of('dockings in the last six hours', 'per week', ({ dockings }) => dockings.atNight),
      of('dockings', 'per week', ({ dockings }) => dockings.all),
    ];
  });
  return [
    ...figures,
    figure('upper bound for any planner: time at work', '%', [100 * workLimit()]),
  ];
}
