/**
 * Records a contended hand-over for a space-time diagram: one robot enters the pad, and the others
 * request it meanwhile.
 *
 * The network is fast and lossless, so that the diagram shows only the algorithm.
 */
import type { Contender } from '../baselines/exclusion/contenders.ts';
import { PROFILES } from '../profiles.ts';
import { frameMsAt, worldOf } from '../world.ts';
import type { Bar, SpaceTime } from './story.ts';
import { recordMessages } from './story.ts';

const PROFILE = PROFILES.lan[0]!;
const HOP_MS = frameMsAt(PROFILE);

/** By then Roost has a leader and an idle token. */
const WARM_UP_MS = 8000;
const STAY_MS = 3 * HOP_MS;
/** The time between consecutive robots' requests. */
const APART_MS = 1.5 * HOP_MS;
/** Long enough for every algorithm. */
const LONGEST_MS = 200 * HOP_MS;

export function recordHandOver({ name, make }: Contender, robots: number): SpaceTime {
  const { world } = worldOf({ profile: PROFILE, robots, medium: 'broadcast', seed: 1 });
  const { schedule } = world;
  const { observer, arrows } = recordMessages(schedule);
  const bars: Bar[] = [];
  /** By robot: when its current wait or stay began. */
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
    labels: {
      thick: 'On the pad',
      thin: 'Waiting',
      asks: 'Request',
      allows: 'Grant',
      tells: 'Notification',
    },
  };
}
