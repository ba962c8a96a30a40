/** Shifts of five example rovers on the floor, in real time. ROOST_SEED selects other seeds. */

import { runShift } from '../integration/floor/mishaps.ts';
import { type FloorOptions, onFloor } from '../integration/floor/swarm.ts';
import { SEED } from '../support/seed.ts';
import { type Figure, figure } from './figures.ts';

type Shift = Awaited<ReturnType<typeof runShift>>;

const SHIFTS = 4;
const CHARGES = 25;
const COUNTS: Readonly<Record<string, (shift: Shift) => number>> = {
  charges: ({ charges }) => charges,
  mishaps: ({ mishaps }) => mishaps.length,
  'contacts in lanes': ({ contacts }) => contacts.inLanes,
  'other contacts': ({ contacts }) => contacts.elsewhere + contacts.withWalls,
  'robots sent to an occupied lane': failuresWith('sent-onto-robot'),
  'docks blocked without an alarm': failuresWith('blocked-without-alarm'),
  'empty batteries': failuresWith('battery-empty'),
  'stuck robots freed as part of a mishap': ({ mishaps }) =>
    mishaps.filter((kind) => kind === 'stuck').length,
  // An empty robot must be carried to a charger, and a shift that does not end parked needs help too.
  'other times that a person was needed': (shift) =>
    shift.visits.length + failuresWith('battery-empty')(shift) + Number(!shift.isParked),
  'shifts that ended parked': ({ isParked }) => Number(isParked),
};

function failuresWith(wanted: Shift['failures'][number]['code']): (shift: Shift) => number {
  return ({ failures }) => failures.filter(({ code }) => code === wanted).length;
}

async function shift(options: FloorOptions, kinds?: string[]): Promise<Shift> {
  const plan = { seed: options.seed, charges: CHARGES, ...(kinds && { kinds }) };
  const result = await onFloor(options, (swarm) => runShift(swarm, plan));
  process.stderr.write(`${JSON.stringify({ ...options, ...result, handovers: undefined })}\n`);
  return result;
}

async function shiftsWith(pads: number): Promise<Figure[]> {
  const shifts: Shift[] = [];
  for (let at = 0; at < SHIFTS; at += 1)
    shifts.push(
      await shift({ seed: SEED + 2 * at + pads, pads, guard: at % 2 ? 'robots' : 'controller' }),
    );
  return Object.entries(COUNTS).map(([name, count]) =>
    figure(`${pads === 1 ? 'one dock' : 'two docks'}: ${name}`, 'in all', [
      shifts.reduce((sum, each) => sum + count(each), 0),
    ]),
  );
}

export async function floor(): Promise<Figure[]> {
  return (await Promise.all([1, 2].map(shiftsWith))).flat();
}

export async function floorHandover(): Promise<Figure[]> {
  const figures = (['example', 'without lining up'] as const).map(async (rover) => {
    const { handovers } = await shift({ seed: SEED, rover }, []);
    return [
      figure(
        `${rover}: between two charges`,
        'ms',
        handovers.map(({ gapMs }) => gapMs),
      ),
      figure(
        `${rover}: beyond the two drives`,
        'ms',
        handovers.map(({ idleMs }) => idleMs),
      ),
    ];
  });
  return (await Promise.all(figures)).flat();
}
