/** The settings of floor.yaml, in which owners describe their room and their robot (docs/reference/floor.md). */

import * as z from 'zod';
import { CHEMISTRY_SPELLINGS } from '../../hardware/board/chemistry.ts';

const meters = z.number().min(-1000).max(1000);
const point = z.tuple([meters, meters]).readonly();
const extent = z.number().min(0.01).max(100);
const size = z.tuple([extent, extent]).readonly();
const degrees = z.number().min(-360).max(360);

const pinName = z
  .string()
  .regex(/^(D?([2-9]|1[0-3])|A[0-5])$/, { error: 'use a pin of an Uno: 2 to 13, or A0 to A5' });
const pin = z.union([z.int().min(2).max(13), pinName]);

/** The pins have the names that johnny-five's `Motor` gives them. */
const wheel = z.strictObject({
  pwm: pin.optional(),
  dir: pin.optional(),
  cdir: pin.optional(),
  invertPWM: z.boolean().optional(),
  servo: pin.optional(),
  reversed: z.boolean().optional(),
});

const pins = z.strictObject({
  left: wheel,
  right: wheel,
  contacts: pin.optional(),
  bumper: pin.optional(),
  battery: z
    .strictObject({
      pin,
      divider: z.number().min(1).max(100),
      cells: z.int().min(1).max(100),
      chemistry: z.enum(CHEMISTRY_SPELLINGS).optional(),
    })
    .optional(),
  tape: z.record(pinName, point).optional(),
  infrared: z.record(pinName, degrees).optional(),
  sonar: z.record(pinName, degrees).optional(),
});

export const DESCRIPTION = z.strictObject({
  size: size.optional(),
  origin: point.optional(),
  obstacles: z
    .array(z.strictObject({ at: point, size }))
    .max(200)
    .optional(),
  tape: z.array(z.array(point).min(2).max(200)).max(200).optional(),
  robot: z
    .strictObject({
      diameter: z.number().min(0.1).max(1.5).optional(),
      speed: z.number().min(0.05).max(3).optional(),
      dockTolerance: z.number().min(0.005).max(0.5).optional(),
      bumper: z.boolean().optional(),
      rail: z.boolean().optional(),
    })
    .optional(),
  starts: z
    .record(
      z.string(),
      z.strictObject({
        at: point.optional(),
        heading: degrees.optional(),
        mirrored: z.boolean().optional(),
      }),
    )
    .optional(),
  pins: pins.optional(),
});

export type Description = z.infer<typeof DESCRIPTION>;
export type Pins = z.infer<typeof pins>;
export type WheelPins = z.infer<typeof wheel>;
