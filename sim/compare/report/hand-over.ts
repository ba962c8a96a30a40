/**
 * A contended hand-over, run and written down: one robot goes to the pad, and while it is there the others want to go, too.
 *
 * The air is quick and loses nothing, so that a picture shows the algorithm and not the weather.
 */
import type { Contender } from '../baselines/exclusion/contenders.ts';
import { PROFILES } from '../profiles.ts';
import { frameMsAt, worldOf } from '../world.ts';
import { recordMessages } from './record.ts';
import type { Bar, SpaceTime } from './story.ts';

const PROFILE = PROFILES.lan[0]!;
const HOP_MS = frameMsAt(PROFILE);

/** By then Roost has a leader, and a token that rests. */
const WARM_UP_MS = 8000;
const STAY_MS = 3 * HOP_MS;
/** Between the wishes of one robot and the next. */
const APART_MS = 1.5 * HOP_MS;
/** Nobody needs longer. */
const LONGEST_MS = 200 * HOP_MS;

export function recordHandOver({ name, make }: Contender, robots: number): SpaceTime {
  const { world } = worldOf({ profile: PROFILE, robots, medium: 'broadcast', seed: 1 });
  const { schedule } = world;
  const { observer, arrows } = recordMessages(schedule);
  const bars: Bar[] = [];
  /** By robot: since when it waits, or is on the pad. */
  const since = new Map<number, number>();
  const end = (robot: number, look: Bar['look']): void => {
    bars.push({ station: robot, look, fromMs: since.get(robot)!, toMs: schedule.nowMs });
    since.set(robot, schedule.nowMs);
  };
  const group = make(
    { ...world, observer },
    {
      onEnter(robot) {
        end(robot, 'thin');
        schedule.after(STAY_MS, () => group.release(robot));
      },
      onExit: (robot) => end(robot, 'thick'),
    },
  );
  schedule.run(WARM_UP_MS);
  const fromMs = schedule.nowMs;
  for (let robot = 0; robot < robots; robot += 1)
    schedule.after(robot * APART_MS, () => {
      since.set(robot, schedule.nowMs);
      group.request(robot);
    });
  schedule.run(fromMs + LONGEST_MS, () => bars.length === 2 * robots);
  schedule.run(schedule.nowMs + HOP_MS);
  const shown = arrows.filter(({ sentMs }) => sentMs >= fromMs);
  const names = Array.from({ length: robots }, (_, robot) => `r${robot + 1}`);
  const hasPad = shown.some(({ from, to }) => from === robots || to === robots);
  return {
    title: name.replace(/^./, (letter) => letter.toUpperCase()),
    stations: hasPad ? [...names, 'pad'] : names,
    bars,
    arrows: shown,
    span: { fromMs, toMs: schedule.nowMs },
    hopMs: HOP_MS,
    words: {
      ...{ thick: 'is on the pad', thin: 'waits' },
      ...{ asks: 'asks', allows: 'lets in', tells: 'tells' },
    },
  };
}
