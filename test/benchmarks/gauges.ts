/**
 * Compares voltage gauges with exact ones. The figures do not depend on the machine.
 * ROOST_GAUGES selects rows with a regular expression, and ROOST_SEED sets the seed.
 */
import { columns } from '../../sim/report/columns.ts';
import { progress } from './contenders.ts';
import { type Figure, figure } from './figures.ts';
import { PACKS, SITUATIONS, type Situation, tryGauge } from './gauge-rig.ts';

type Result = ReturnType<typeof tryGauge>;

const withExact =
  (key: 'lowest' | 'ranEmpty' | 'dockings' | 'visitMinutes' | 'workPercent') => (result: Result) =>
    `${Math.round(result[key])} (${Math.round(result.exact[key])})`;

const COLUMNS: Readonly<Record<string, (result: Result) => string | number>> = {
  empty: withExact('ranEmpty'),
  lowest: withExact('lowest'),
  'false ready': (result) => result.falseReady,
  dockings: withExact('dockings'),
  'per charge': (result) => result.dockingsPerCharge.toFixed(2),
  levels: (result) => `${Math.round(result.fromPercent)}-${Math.round(result.toPercent)}`,
  minutes: withExact('visitMinutes'),
  run: (result) => result.runRatio.toFixed(2),
  charge: (result) => result.chargeRatio.toFixed(2),
  'work %': withExact('workPercent'),
  missed: ({ missed, alarms, failure }) =>
    missed
      .map((goal) => ({ alarm: [...new Set(alarms)], guarantee: failure?.promise })[goal] ?? goal)
      .join(),
};

export async function gauges(): Promise<Figure[]> {
  const { ROOST_GAUGES = '', ROOST_SEED = '1' } = process.env;
  const results = (Object.keys(SITUATIONS) as Situation[]).flatMap((situation) =>
    Object.entries(PACKS).flatMap(([kind, pack]) =>
      [false, true].flatMap((sensor) => {
        const name = `${situation}: ${kind}${sensor ? ', flag' : ''}`;
        if (!name.match(ROOST_GAUGES)) return [];
        return { name, ...tryGauge({ ...pack, sensor }, situation, Number(ROOST_SEED)) };
      }),
    ),
  );
  if (results.length === 0)
    throw new Error(`ROOST_GAUGES matches no trial; use a pattern such as 'steady: hobby'`);
  const rows = results.map((one) => [one.name, ...Object.values(COLUMNS).map((cell) => cell(one))]);
  progress('true levels after three visits (exact gauge); run and charge are learned / true times');
  progress(columns(['trial', ...Object.keys(COLUMNS)], rows));
  const missing = results.filter(({ missed }) => missed.length > 0);
  return [
    figure(`gauge trials that miss a goal, of ${results.length}`, 'trials', [missing.length]),
  ];
}
