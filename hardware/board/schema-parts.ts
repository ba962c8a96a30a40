/** Schemas for the parts of a board file: contacts, sensors, motors, LEDs and the dead-man. */

import * as z from 'zod';
import type { Level } from './board.ts';
import { CHEMISTRY_SPELLINGS } from './chemistry.ts';
import { described } from './described.ts';

/** Valid pin names depend on the model, so validate-pins.ts checks them. */
export function pin(description: string, example: string) {
  return described(z.string().min(1), description, example);
}

export function level(description: string, example: Level) {
  return described(z.enum(['low', 'high']).optional(), description, example);
}

export function between(min: number, max: number) {
  return z.number().min(min).max(max);
}

function positive(description: string, example: number, max: number) {
  return described(z.number().positive().max(max), description, example);
}

/** An object with exactly one of these keys. Editors get that rule from the JSON Schema. */
function exactlyOne<Shape extends z.ZodRawShape>(shape: Shape, error: string, meta: z.GlobalMeta) {
  const isOne = (value: object): boolean =>
    Object.values(value).filter((part) => part !== undefined).length === 1;
  const schema = z.strictObject(shape).refine(isOne, { error });
  return schema.meta({ ...meta, minProperties: 1, maxProperties: 1 });
}

export function contact(description: string, example: string) {
  const schema = z.strictObject({
    pin: pin('The pin that the contact is wired to.', example),
    closed: level("The pin's logic level while the contact is closed. Defaults to low.", 'low'),
    pullUp: described(
      z.boolean().optional(),
      "Whether to enable the pin's internal pull-up resistor. Defaults to true if closed is low, false if closed is high.",
      true,
    ),
    debounceMs: described(
      between(0, 500),
      'The debounce time in milliseconds. Shorter changes are ignored. Defaults to 20.',
      20,
    ).optional(),
  });
  return described(schema, description, { pin: example, closed: 'low', pullUp: true });
}

export const model = described(
  z.enum(['uno', 'nano', 'pi']),
  'The board model: an Arduino Uno, an Arduino Nano or a compatible board, or the GPIO pins of a Raspberry Pi.',
  'uno',
);

const referenceVolts = described(
  between(1, 5.5).optional(),
  "The ADC reference voltage, which is the Arduino's supply voltage. Defaults to 5.",
  5,
);

const divider = described(
  z.strictObject({
    pin: pin('The analog pin between the two resistors.', 'A0'),
    ratio: described(
      between(1, 100),
      'The battery voltage divided by the pin voltage, or (R1 + R2) / R2. You can calibrate it with roost bench.',
      3,
    ),
    referenceVolts,
  }),
  'A voltage divider between the battery and an analog pin of an Arduino.',
  { pin: 'A0', ratio: 3 },
).optional();

const ina219 = described(
  z.strictObject({
    address: described(
      z.int().min(0x40).max(0x4f).optional(),
      'The I2C address. Defaults to 0x40, or 64 in decimal.',
      0x40,
    ),
    shuntOhms: positive('The shunt resistance in ohms. Defaults to 0.1.', 0.1, 10).optional(),
  }),
  'An INA219 on the I2C bus of an Arduino (A4 and A5).',
  { address: 0x40, shuntOhms: 0.1 },
).optional();

const hwmon = described(
  z.strictObject({
    chip: described(
      z.string().min(1).optional(),
      'The chip name in /sys/class/hwmon/hwmonN/name. Defaults to ina219.',
      'ina219',
    ),
  }),
  "An INA219 on a Raspberry Pi, read through the kernel's hwmon driver.",
  { chip: 'ina219' },
).optional();

const analog = described(
  z.strictObject({
    pin: pin('The analog pin that the sensor is wired to.', 'A2'),
    zeroVolts: described(
      between(0, 5.5).optional(),
      "The sensor's output voltage at zero current. Defaults to 2.5.",
      2.5,
    ),
    voltsPerAmp: described(
      between(-10, 10).refine((value) => value !== 0, {
        error: 'must not be 0; use the sensitivity from the datasheet, for example 0.185',
      }),
      'The sensitivity in volts per amp. It is 0.185 for an ACS712-05B, 0.1 for the 20A model and 0.066 for the 30A model. Use a negative value if the sensor is wired in reverse.',
      0.185,
    ),
    referenceVolts,
  }),
  'A current sensor with an analog output, such as an ACS712.',
  { pin: 'A2', zeroVolts: 2.5, voltsPerAmp: 0.185 },
);

const CURRENT_HINT =
  'specify exactly one of { ina219: {} }, { hwmon: {} } or { analog: { pin: A2, voltsPerAmp: 0.185 } }';

export function currentSensor(description: string) {
  const sensors = { ina219, hwmon, analog: analog.optional() };
  const examples = [{ ina219: { address: 0x40 } }];
  return exactlyOne(sensors, CURRENT_HINT, { description, examples }).nullish();
}

const VOLTS_HINT =
  'specify exactly one of { divider: { pin: A0, ratio: 3 } }, { ina219: {} } or { hwmon: {} }';

export const battery = described(
  z.strictObject({
    volts: exactlyOne({ divider, ina219, hwmon }, VOLTS_HINT, {
      description: 'The sensor that measures the battery voltage.',
      examples: [{ divider: { pin: 'A0', ratio: 3 } }],
    }),
    current: currentSensor("The sensor that measures the battery's charge and discharge current."),
    chemistry: described(
      z.enum(CHEMISTRY_SPELLINGS).optional(),
      'The battery chemistry. Defaults to lithium-ion, unless the voltages fit only others. li-ion means lithium-ion.',
      'lithium-ion',
    ),
    emptyVolts: positive('The resting voltage of the battery when it is empty.', 6.4, 60),
    fullVolts: positive('The resting voltage of the battery when it is full.', 8.3, 60),
    capacityAh: positive('The battery capacity in amp-hours.', 2.2, 1000),
    workingVolts: positive(
      'The voltage that the battery shows at work, five minutes after a full charge. Without a current sensor, it corrects the level for the load.',
      7.9,
      60,
    ).optional(),
    lowestVolts: positive(
      'The lowest plausible battery voltage. A lower reading counts as a sensor fault. Defaults to 70 % of emptyVolts.',
      4.5,
      60,
    ).optional(),
    highestVolts: positive(
      'The highest plausible battery voltage. A higher reading counts as a sensor fault. Defaults to 115 % of fullVolts, 130 % for lead-acid and 140 % for NiMH.',
      9.5,
      80,
    ).optional(),
  }),
  'The battery and its sensors.',
  { volts: { divider: { pin: 'A0', ratio: 3 } }, emptyVolts: 6.4, fullVolts: 8.3, capacityAh: 2.2 },
);

function motor(description: string) {
  const schema = z.strictObject({
    pwm: pin(
      "The PWM pin that sets the motor's speed. Without it, the motor is either on or off.",
      'D5',
    ).nullish(),
    direction: pin('The pin that is high when the motor runs forward.', 'D4'),
    brake: pin(
      'The pin that is high when the motor runs backward, for H-bridges with two direction inputs.',
      'D7',
    ).nullish(),
    reversed: described(
      z.boolean().optional(),
      "Whether to reverse the motor's direction because of how it is mounted or wired.",
      true,
    ),
  });
  return described(schema, description, { pwm: 'D5', direction: 'D4' });
}

export const drive = described(
  z.strictObject({
    left: motor('The left motor.'),
    right: motor('The right motor.'),
    speedPercent: described(
      between(1, 100).optional(),
      'The motor speed for docking and undocking, in percent. Defaults to 60, or 100 for motors without pwm.',
      60,
    ),
    approachMs: described(
      between(200, 300_000),
      'The docking timeout in milliseconds. An approach fails if the dock contact does not close within this time. Defaults to 15000.',
      15_000,
    ).optional(),
    leaveMs: described(
      between(50, 60_000),
      'The longest time that the robot needs to get clear of the pad, in milliseconds. It must be less than half of timing.leaseMs. Defaults to 800.',
      800,
    ).optional(),
    clearMs: described(
      between(0, 10_000),
      'How long the robot keeps reversing after the dock contact opens, in milliseconds. Defaults to 200.',
      200,
    ).optional(),
    current: described(
      z.strictObject({ analog }).nullish(),
      'The sensor that measures the combined current of both motors.',
      { analog: { pin: 'A2', voltsPerAmp: 0.185 } },
    ),
    limitAmps: positive(
      'The motor current limit in amps. The motors stop if they exceed it for 200 ms. Defaults to 2.',
      2,
      100,
    ).optional(),
  }),
  'The two motors that the robot uses to dock and undock.',
  { left: { pwm: 'D5', direction: 'D4' }, right: { pwm: 'D6', direction: 'D7' } },
);

export const led = described(
  z.strictObject({
    pin: pin('The pin that the LED is wired to.', 'D13'),
    lit: level('The logic level that turns the LED on. Defaults to high.', 'high'),
  }),
  'A status LED.',
  { pin: 'D13' },
).nullish();

const DEAD_MAN_HINT =
  'specify either { firmware: { timeoutMs: 2000 } } or { pulse: { pin: GPIO23, everyMs: 100 } }';

const firmware = described(
  z
    .strictObject({
      // The minimum covers two grants, 250 ms apart. A pad must lose power within 2 s.
      timeoutMs: described(
        between(500, 2000),
        'The timeout in milliseconds. The Arduino switches its outputs off at most this long after the last heartbeat from the computer. Defaults to 2000 for a pad, 1000 for a robot.',
        2000,
      ).optional(),
    })
    .optional(),
  "The dead-man switch in RoostFirmata, Roost's Arduino firmware.",
  { timeoutMs: 2000 },
);

const pulse = described(
  z
    .strictObject({
      pin: pin('The pin that retriggers the timer.', 'GPIO23'),
      everyMs: described(
        between(20, 1000),
        'The interval at which the pin toggles, in milliseconds. Defaults to 100.',
        100,
      ).optional(),
    })
    .optional(),
  'A retriggerable hardware timer that switches the outputs off when a pin stops pulsing.',
  { pin: 'GPIO23', everyMs: 100 },
);

export function deadManOf(example: object) {
  return exactlyOne({ firmware, pulse }, DEAD_MAN_HINT, { examples: [example] });
}
