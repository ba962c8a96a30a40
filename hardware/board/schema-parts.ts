/** Schemas for the parts of a board file: contacts, sensors, motors, LEDs and the dead-man. */

import * as z from 'zod';
import { CHEMISTRY_SPELLINGS } from './chemistry.ts';

interface Range {
  readonly from: number;
  readonly to: number;
}

/** Valid pin names depend on the model, so validate-pins.ts checks them. */
export function pin(description: string, example: string) {
  return z
    .string()
    .min(1)
    .meta({ description, examples: [example] });
}

export function milliseconds(description: string, example: number, { from, to }: Range) {
  return z
    .number()
    .min(from)
    .max(to)
    .meta({ description, examples: [example] });
}

function positive(description: string, example: number, max: number) {
  return z
    .number()
    .positive()
    .max(max)
    .meta({ description, examples: [example] });
}

/** The JSON Schema form of "exactly one of these keys". */
const ONE = { minProperties: 1, maxProperties: 1 };

function isOne(value: object): boolean {
  return Object.values(value).filter((part) => part !== undefined).length === 1;
}

function pullUp(description: string) {
  return z
    .boolean()
    .optional()
    .meta({ description, examples: [true] });
}

export function contact(description: string, example: string) {
  return z
    .strictObject({
      pin: pin('The pin that the contact is wired to.', example),
      closed: z
        .enum(['low', 'high'])
        .optional()
        .meta({
          description: "The pin's logic level while the contact is closed. Defaults to low.",
          examples: ['low'],
        }),
      pullUp: pullUp(
        "Whether to enable the pin's internal pull-up resistor. Defaults to true if closed is low, false if closed is high.",
      ),
      debounceMs: milliseconds(
        'The debounce time in milliseconds. Shorter changes are ignored. Defaults to 20.',
        20,
        {
          from: 0,
          to: 500,
        },
      ).optional(),
    })
    .meta({ description, examples: [{ pin: example, closed: 'low', pullUp: true }] });
}

export const model = z.enum(['uno', 'nano', 'pi']).meta({
  description:
    'The board model: an Arduino Uno, an Arduino Nano or a compatible board, or the GPIO pins of a Raspberry Pi.',
  examples: ['uno'],
});

const referenceVolts = z
  .number()
  .min(1)
  .max(5.5)
  .optional()
  .meta({
    description: "The ADC reference voltage, which is the Arduino's supply voltage. Defaults to 5.",
    examples: [5],
  });

const divider = z
  .strictObject({
    pin: pin('The analog pin between the two resistors.', 'A0'),
    ratio: z
      .number()
      .min(1)
      .max(100)
      .meta({
        description:
          'The battery voltage divided by the pin voltage, or (R1 + R2) / R2. You can calibrate it with roost bench.',
        examples: [3],
      }),
    referenceVolts,
  })
  .meta({
    description: 'A voltage divider between the battery and an analog pin of an Arduino.',
    examples: [{ pin: 'A0', ratio: 3 }],
  });

const ina219 = z
  .strictObject({
    address: z
      .int()
      .min(0x40)
      .max(0x4f)
      .optional()
      .meta({
        description: 'The I2C address. Defaults to 0x40, or 64 in decimal.',
        examples: [0x40],
      }),
    shuntOhms: positive('The shunt resistance in ohms. Defaults to 0.1.', 0.1, 10).optional(),
  })
  .meta({
    description: 'An INA219 on the I2C bus of an Arduino (A4 and A5).',
    examples: [{ address: 0x40, shuntOhms: 0.1 }],
  });

const hwmon = z
  .strictObject({
    chip: z
      .string()
      .min(1)
      .optional()
      .meta({
        description: 'The chip name in /sys/class/hwmon/hwmonN/name. Defaults to ina219.',
        examples: ['ina219'],
      }),
  })
  .meta({
    description: "An INA219 on a Raspberry Pi, read through the kernel's hwmon driver.",
    examples: [{ chip: 'ina219' }],
  });

const analogShape = {
  pin: pin('The analog pin that the sensor is wired to.', 'A2'),
  zeroVolts: z
    .number()
    .min(0)
    .max(5.5)
    .optional()
    .meta({
      description: "The sensor's output voltage at zero current. Defaults to 2.5.",
      examples: [2.5],
    }),
  voltsPerAmp: z
    .number()
    .min(-10)
    .max(10)
    .refine((value) => value !== 0, {
      error: 'must not be 0; use the sensitivity from the datasheet, for example 0.185',
    })
    .meta({
      description:
        'The sensitivity in volts per amp. It is 0.185 for an ACS712-05B, 0.1 for the 20A model and 0.066 for the 30A model. Use a negative value if the sensor is wired in reverse.',
      examples: [0.185],
    }),
  referenceVolts,
};

const analog = z.strictObject(analogShape).meta({
  description: 'A current sensor with an analog output, such as an ACS712.',
  examples: [{ pin: 'A2', zeroVolts: 2.5, voltsPerAmp: 0.185 }],
});

const CURRENT_HINT =
  'specify exactly one of { ina219: {} }, { hwmon: {} } or { analog: { pin: A2, voltsPerAmp: 0.185 } }';

export function currentSensor(description: string) {
  return z
    .strictObject({
      ina219: ina219.optional(),
      hwmon: hwmon.optional(),
      analog: analog.optional(),
    })
    .refine(isOne, { error: CURRENT_HINT })
    .meta({ description, examples: [{ ina219: { address: 0x40 } }], ...ONE });
}

const VOLTS_HINT =
  'specify exactly one of { divider: { pin: A0, ratio: 3 } }, { ina219: {} } or { hwmon: {} }';

export const battery = z
  .strictObject({
    volts: z
      .strictObject({
        divider: divider.optional(),
        ina219: ina219.optional(),
        hwmon: hwmon.optional(),
      })
      .refine(isOne, { error: VOLTS_HINT })
      .meta({
        description: 'The sensor that measures the battery voltage.',
        examples: [{ divider: { pin: 'A0', ratio: 3 } }],
        ...ONE,
      }),
    current: currentSensor("The sensor that measures the battery's charge and discharge current.")
      .nullable()
      .optional(),
    chemistry: z
      .enum(CHEMISTRY_SPELLINGS)
      .optional()
      .meta({
        description:
          'The battery chemistry. Defaults to lithium-ion, unless the voltages fit only others. li-ion means lithium-ion.',
        examples: ['lithium-ion'],
      }),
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
  })
  .meta({
    description: 'The battery and its sensors.',
    examples: [
      {
        volts: { divider: { pin: 'A0', ratio: 3 } },
        emptyVolts: 6.4,
        fullVolts: 8.3,
        capacityAh: 2.2,
      },
    ],
  });

function motor(description: string) {
  return z
    .strictObject({
      pwm: pin(
        "The PWM pin that sets the motor's speed. Without it, the motor is either on or off.",
        'D5',
      )
        .nullable()
        .optional(),
      direction: pin('The pin that is high when the motor runs forward.', 'D4'),
      brake: pin(
        'The pin that is high when the motor runs backward, for H-bridges with two direction inputs.',
        'D7',
      )
        .nullable()
        .optional(),
      reversed: z
        .boolean()
        .optional()
        .meta({
          description:
            "Whether to reverse the motor's direction because of how it is mounted or wired.",
          examples: [true],
        }),
    })
    .meta({ description, examples: [{ pwm: 'D5', direction: 'D4' }] });
}

export const drive = z
  .strictObject({
    left: motor('The left motor.'),
    right: motor('The right motor.'),
    speedPercent: z
      .number()
      .min(1)
      .max(100)
      .optional()
      .meta({
        description:
          'The motor speed for docking and undocking, in percent. Defaults to 60, or 100 for motors without pwm.',
        examples: [60],
      }),
    approachMs: milliseconds(
      'The docking timeout in milliseconds. An approach fails if the dock contact does not close within this time. Defaults to 15000.',
      15_000,
      { from: 200, to: 300_000 },
    ).optional(),
    leaveMs: milliseconds(
      'The longest time that the robot needs to get clear of the pad, in milliseconds. It must be less than half of timing.leaseMs. Defaults to 800.',
      800,
      { from: 50, to: 60_000 },
    ).optional(),
    clearMs: milliseconds(
      'How long the robot keeps reversing after the dock contact opens, in milliseconds. Defaults to 200.',
      200,
      { from: 0, to: 10_000 },
    ).optional(),
    current: z
      .strictObject({ analog })
      .nullable()
      .optional()
      .meta({
        description: 'The sensor that measures the combined current of both motors.',
        examples: [{ analog: { pin: 'A2', voltsPerAmp: 0.185 } }],
      }),
    limitAmps: positive(
      'The motor current limit in amps. The motors stop if they exceed it for 200 ms. Defaults to 2.',
      2,
      100,
    ).optional(),
  })
  .meta({
    description: 'The two motors that the robot uses to dock and undock.',
    examples: [{ left: { pwm: 'D5', direction: 'D4' }, right: { pwm: 'D6', direction: 'D7' } }],
  });

export const led = z
  .strictObject({
    pin: pin('The pin that the LED is wired to.', 'D13'),
    lit: z
      .enum(['low', 'high'])
      .optional()
      .meta({
        description: 'The logic level that turns the LED on. Defaults to high.',
        examples: ['high'],
      }),
  })
  .meta({ description: 'A status LED.', examples: [{ pin: 'D13' }] });

const DEAD_MAN_HINT =
  'specify either { firmware: { timeoutMs: 2000 } } or { pulse: { pin: GPIO23, everyMs: 100 } }';

export function deadManOf(example: object) {
  return z
    .strictObject({
      firmware: z
        .strictObject({
          // The minimum covers two grants, 250 ms apart. A pad must lose power within 2 s.
          timeoutMs: milliseconds(
            'The timeout in milliseconds. The Arduino switches its outputs off at most this long after the last heartbeat from the computer. Defaults to 2000 for a pad, 1000 for a robot.',
            2000,
            { from: 500, to: 2000 },
          ).optional(),
        })
        .optional()
        .meta({
          description: "The dead-man switch in RoostFirmata, Roost's Arduino firmware.",
          examples: [{ timeoutMs: 2000 }],
        }),
      pulse: z
        .strictObject({
          pin: pin('The pin that retriggers the timer.', 'GPIO23'),
          everyMs: milliseconds(
            'The interval at which the pin toggles, in milliseconds. Defaults to 100.',
            100,
            {
              from: 20,
              to: 1000,
            },
          ).optional(),
        })
        .optional()
        .meta({
          description:
            'A retriggerable hardware timer that switches the outputs off when a pin stops pulsing.',
          examples: [{ pin: 'GPIO23', everyMs: 100 }],
        }),
    })
    .refine(isOne, { error: DEAD_MAN_HINT })
    .meta({ examples: [example], ...ONE });
}
