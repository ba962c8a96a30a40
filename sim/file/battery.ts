/** The settings of a scenario file that describe batteries and chargers. */

import * as z from 'zod';
import { GAUGE_NAMES, levelSchema } from '../../firmware/config/index.ts';
import { CHEMISTRY_NAMES } from '../../hardware/board/chemistry.ts';
import { parseTime } from '../../src/common/duration.ts';
import { GAUGE_KINDS } from '../../src/roles/index.ts';
import {
  BATTERY_PRESETS,
  type Battery,
  CHARGERS,
  cellOf,
  chemistryKey,
  chemistryName,
  DEFAULT_STEP,
} from '../world/battery-kinds.ts';
import { type RecordedPart, recordedBattery } from '../world/battery-recording.ts';
import { described, setting, span } from './setting.ts';

function volts(help: string, example: number, [min, max] = [0.5, 5]) {
  return setting(z.number().min(min).max(max), `${help}, in volts per cell.`, example);
}

function recordedParts(trend: 'rise' | 'fall', example: RecordedPart) {
  const direction = trend === 'rise' ? 1 : -1;
  const isOrdered = (part: number[][]): boolean =>
    part[0]?.[1] !== part.at(-1)?.[1] &&
    part.every(([seconds = 0, level = 0], index) => {
      const [earlier = -1, before = level] = part[index - 1] ?? [];
      return seconds > earlier && direction * (level - before) >= 0 && level >= 0 && level <= 100;
    });
  const part = z
    .array(
      z
        .array(z.number())
        .length(3)
        .meta({ examples: [example[0]] }),
    )
    .refine(isOrdered, `use increasing times, and levels that ${trend} within 0 to 100`);
  return described(
    z.array(part as unknown as z.ZodType<RecordedPart>).min(1),
    `Lists of [seconds, true level, reading] whose levels ${trend}. They are played in rotation.`,
    [example],
  );
}

// biome-ignore format: one part per line is easier to read.
const EXAMPLE = {
  charges: [[[0, 0, 20], [3600, 100, 105]]],
  discharges: [[[0, 100, 90], [14400, 0, 0]]],
  followsVoltage: true,
} as const;

const recordingSchema = z.strictObject({
  charges: recordedParts('rise', EXAMPLE.charges[0]),
  discharges: recordedParts('fall', EXAMPLE.discharges[0]),
  followsVoltage: described(
    z.boolean(),
    'Whether the readings come from a voltage, which settles over minutes.',
    true,
  ),
});

/** The voltages must fit the chemistry, so a battery that has them cannot inherit it. */
function checkVolts(
  file: Omit<Battery, 'chemistry' | 'gauge'> & {
    preset?: string | undefined;
    chemistry?: Battery['chemistry'] | 'lithium-ion';
  },
  context: z.RefinementCtx,
): void {
  const battery = { ...BATTERY_PRESETS[file.preset ?? ''], ...file };
  const { chargerVolts, emptyVolts, fullVolts } = battery;
  const chemistry = battery.chemistry && chemistryKey(battery.chemistry);
  const reject = (key: string, message: string): void =>
    context.addIssue({ code: 'custom', path: [key], message });
  const key = (['emptyVolts', 'fullVolts', 'chargerVolts'] as const).find((one) => one in file);
  if (!key) return;
  const { ends, restingAt } = cellOf({ chemistry, emptyVolts, fullVolts });
  const halfVolts = restingAt(50) / 1000;
  if (!chemistry) reject(key, 'also specify the chemistry of this battery');
  else if (ends[0] >= ends[1])
    reject(key, `set emptyVolts (${ends[0] / 1000}) below fullVolts (${ends[1] / 1000})`);
  else if (chargerVolts !== undefined && chargerVolts < halfVolts)
    reject('chargerVolts', `use at least ${halfVolts} for ${chemistryName(chemistry)}`);
}

export const batterySchema = setting(
  z
    .strictObject({
      preset: setting(
        z.enum(Object.keys(BATTERY_PRESETS)),
        'A known robot. The other keys override its values.',
        'turtlebot4',
      ),
      chemistry: setting(
        z.enum(['ideal', ...CHEMISTRY_NAMES, 'li-ion']),
        'Determines the taper and the voltage curve. Default: ideal, which has no taper. li-ion means lithium-ion.',
        'lithium-ion',
      ),
      work: span('The working time on a full battery. It overrides bodies.work.', '3h'),
      charge: span(
        'The time from empty to full, without the taper. It overrides bodies.charge.',
        '90m',
      ),
      rest: setting(
        z.number().min(0).max(1),
        'The power that an idle robot draws, as a fraction of its working power. It overrides bodies.rest.',
        0.6,
      ),
      fullAt: setting(
        z.number().min(50).max(100),
        'The level, in percent, at which a worn battery takes no more charge. Default: 100.',
        80,
      ),
      emptyAt: setting(
        levelSchema(40),
        'The level, in percent, at which the robot switches itself off. Default: charging.emptyAt.',
        12,
      ),
      gauge: setting(
        z.enum(GAUGE_NAMES),
        'How the robot measures its level. Default: smooth. fuel means smooth.',
        'voltage',
      ),
      measured: setting(
        z.boolean(),
        'Whether the robot is told its gauge and charging time. Default: false.',
        true,
      ),
      step: setting(
        z.int().min(1).max(34),
        `The step of a stepped gauge, in percent. Default: ${DEFAULT_STEP}.`,
        25,
      ),
      sensor: setting(
        z.boolean(),
        'Whether the robot reports that current flows. Default: false.',
        true,
      ),
      charger: setting(
        z.enum(CHARGERS),
        'Whether the current slows down or pauses once in each charge. Default: steady.',
        'slowing',
      ),
      emptyVolts: volts('Makes a voltage gauge linear, with 0 % at this voltage', 3.2),
      fullVolts: volts('Makes a voltage gauge linear, with 100 % at this voltage', 4.15),
      chargerVolts: volts('The charger tapers by holding this voltage', 4.2),
      liftVolts: volts('The rise at the full charging current', 0.2, [0.001, 1]),
      sagVolts: volts('The drop at work', 0.1, [0, 1]),
      peakVolts: volts('The further drop during a load peak', 0.3, [0, 1]),
      noiseVolts: volts('The standard deviation of each reading', 0.05, [0, 1]),
      settling: setting(
        z.number().min(0).max(1),
        'The fraction of each voltage step that settles over minutes. Default: 0.',
        0.4,
      ),
      recording: setting(
        recordingSchema,
        'A recorded battery. It replaces chemistry, and the defaults of work, charge and gauge.',
        EXAMPLE,
      ),
    })
    .superRefine(checkVolts),
  'A realistic battery. By default, batteries charge at a constant rate and have an exact gauge.',
  { chemistry: 'lithium-ion', gauge: 'voltage' },
);

const statedBattery = setting(
  z.strictObject({
    gauge: setting(z.enum(GAUGE_KINDS), 'The stated kind of gauge.', 'voltage'),
    chargeMs: setting(
      z.number().positive(),
      'The stated time from empty to full, in milliseconds. It is not scaled by speed.',
      5_400_000,
    ),
  }),
  'What the robot is told about its battery, which may be wrong. It overrides battery.measured.',
  { gauge: 'voltage', chargeMs: 5_400_000 },
);

/** Adds `battery` to a `charging` of the swarm file. */
export function withStatedBattery<Shape extends z.ZodRawShape>(
  charging: z.ZodOptional<z.ZodObject<Shape, z.core.$strict>>,
) {
  return charging
    .unwrap()
    .extend({ battery: statedBattery })
    .optional()
    .meta({ ...charging.unwrap().meta(), ...charging.meta() });
}

export const chargerSettings = {
  padRates: setting(
    z.array(z.number().min(0.01).max(1)),
    'The current of each pad, as a fraction of the usual one. Default: 1.',
    [1, 0.5],
  ),
  rescue: span(
    'The time until an operator replaces an empty battery, before speed is applied. Default: 30m.',
    '8h',
  ),
  rescuePercent: setting(
    z.number().min(1).max(100),
    'The level of the replacement for an empty battery, in percent. Default: chargeTo.',
    20,
  ),
};

export function batteryIn(file: NonNullable<z.output<typeof batterySchema>>): Battery {
  const { preset, chemistry, gauge, work, charge, ...others } = file;
  return {
    ...(preset !== undefined && BATTERY_PRESETS[preset]),
    ...(file.recording && recordedBattery(file.recording)),
    ...(chemistry && { chemistry: chemistryKey(chemistry) }),
    ...(gauge && { gauge: gauge === 'fuel' ? 'smooth' : gauge }),
    ...others,
    ...(work !== undefined && { workMs: parseTime(work)! }),
    ...(charge !== undefined && { chargeMs: parseTime(charge)! }),
  };
}
