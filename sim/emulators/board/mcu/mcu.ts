/**
 * An ATmega328P from one reset to the next: the processor and its peripherals, wired as on an Uno.
 */

import {
  AVRADC,
  AVRIOPort,
  adcConfig,
  portBConfig,
  portCConfig,
  portDConfig,
  twiConfig,
} from 'avr8js';
import type { Level } from '../../../../hardware/board/board.ts';
import { Chip } from './chip.ts';
import type { Flash } from './flash.ts';
import { type I2cDevice, makeBus } from './i2c.ts';
import type { IdleDetector } from './idle.ts';
import { type Port, type PortBit, portBitOf } from './pins.ts';
import { addSelfProgramming } from './self-programming.ts';
import { TIMERS, Timer } from './timer.ts';
import { Usart } from './usart.ts';
import { addWatchdog } from './watchdog.ts';

export const MCUSR = 0x54;

const REGISTERS = { B: portBConfig, C: portCConfig, D: portDConfig } as const;
const PORTS = ['B', 'C', 'D'] as const;

const TWI_ENABLED = 0x04;

/** SDA and SCL. */
const I2C_WIRES = ['A4', 'A5'].map(portBitOf);

export interface Output {
  /** Null if the pin is an input. */
  readonly level: Level | null;
  /** 0 to 1. Always 0 for an input. */
  readonly duty: number;
}

interface McuOptions {
  readonly flash: Flash;
  readonly idle: IdleDetector | null;
  readonly devices: ReadonlyMap<number, I2cDevice>;
  /** The cause of the reset, as bits of MCUSR. */
  readonly resetFlags: number;
  /** Indexed by analog channel. */
  readonly volts: readonly number[];
  /** The level driven onto a pin externally. Null if the pin floats. */
  readonly driven: (portBit: PortBit) => Level | null;
  readonly onByte: (byte: number) => void;
  readonly onOutput: (changed: { readonly port: Port; readonly bit?: number }) => void;
  readonly onWatchdog: () => void;
}

export class Mcu {
  readonly chip: Chip;
  readonly usart: Usart;
  private readonly options: McuOptions;
  private readonly ports: Readonly<Record<Port, AVRIOPort>>;
  private readonly timers: readonly Timer[];
  private readonly adc: AVRADC;

  constructor(options: McuOptions) {
    const { flash, idle, devices, resetFlags, onByte, onOutput, onWatchdog } = options;
    this.options = options;
    this.chip = new Chip({ program: flash.words, startWord: flash.startWord, idle });
    const { chip } = this;
    chip.data[MCUSR] = resetFlags;
    this.ports = {
      B: new AVRIOPort(chip, portBConfig),
      C: new AVRIOPort(chip, portCConfig),
      D: new AVRIOPort(chip, portDConfig),
    };
    this.timers = TIMERS.map((wiring) => new Timer(chip, wiring, onOutput));
    this.usart = new Usart(chip, onByte);
    this.adc = new AVRADC(chip, adcConfig);
    this.setVolts();
    makeBus(chip, devices, () => I2C_WIRES.some((portBit) => options.driven(portBit) === 'low'));
    if (flash.bootByte !== null) addSelfProgramming(chip, flash, flash.bootByte);
    addWatchdog(chip, () => {
      chip.stopped = true;
      onWatchdog();
    });
    for (const port of PORTS) {
      this.ports[port].addListener(() => {
        this.settleInputs(port);
        onOutput({ port });
      });
      this.settleInputs(port);
    }
    const registers = PORTS.flatMap((port) => [REGISTERS[port].PORT, REGISTERS[port].DDR]);
    chip.watchHooks(new Set(registers));
  }

  /** Updates a port's inputs after an external level or a pull-up has changed. */
  settleInputs(port: Port): void {
    for (let bit = 0; bit < 8; bit += 1) {
      const driven = this.options.driven({ port, bit });
      const pullUp = (this.chip.data[REGISTERS[port].PORT]! & (1 << bit)) !== 0;
      this.ports[port].setPin(bit, driven === null ? pullUp : driven === 'high');
    }
  }

  /** Updates the ADC after a voltage has changed. */
  setVolts(): void {
    Object.assign(this.adc.channelValues, this.options.volts);
  }

  output(portBit: PortBit): Output {
    const { PORT, DDR } = REGISTERS[portBit.port];
    const mask = 1 << portBit.bit;
    if ((this.chip.data[DDR]! & mask) === 0 || this.isBusWire(portBit)) return NOTHING;
    for (const [number, { outputs }] of TIMERS.entries()) {
      const timer = this.timers[number]!;
      for (const output of [0, 1] as const) {
        const { port, bit } = outputs[output];
        if (port === portBit.port && bit === portBit.bit && timer.drives(output)) {
          return { level: timer.isHigh(output) ? 'high' : 'low', duty: timer.duty(output) };
        }
      }
    }
    return (this.chip.data[PORT]! & mask) === 0 ? LOW : HIGH;
  }

  /** An enabled I2C bus takes over its pins, and only ever pulls them low. */
  private isBusWire({ port, bit }: PortBit): boolean {
    if ((this.chip.data[twiConfig.TWCR]! & TWI_ENABLED) === 0) return false;
    return I2C_WIRES.some((wire) => wire.port === port && wire.bit === bit);
  }
}

export const NOTHING: Output = { level: null, duty: 0 };
const LOW: Output = { level: 'low', duty: 0 };
const HIGH: Output = { level: 'high', duty: 1 };
