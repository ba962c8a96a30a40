/**
 * The I2C bus, with the ATmega328P as master. As on a real bus, an address without a device is not
 * acknowledged.
 */

import { AVRTWI, twiConfig } from 'avr8js';
import { type Chip, CLOCK_HZ } from './chip.ts';

export interface I2cDevice {
  /** Receives the bytes of one write, up to the master's stop or repeated start. */
  write(bytes: Uint8Array): void;
  /** The next bytes to send. The master may read fewer, and missing bytes read as 0xFF. */
  read(count: number): Uint8Array;
}

/** The buffer size of Arduino's library, and so the longest read. */
const MAX_READ_BYTES = 32;
/** Eight bits and the acknowledgement. */
const BITS_PER_BYTE = 9;

/** Each reset creates a new bus with the same devices. A wire held low blocks the bus. */
export function makeBus(
  chip: Chip,
  devices: ReadonlyMap<number, I2cDevice>,
  isHeld: () => boolean,
): void {
  const twi = new AVRTWI(chip, twiConfig, CLOCK_HZ);
  // avr8js starts with its interrupt flag set.
  chip.data[twiConfig.TWCR] = 0;

  let device: I2cDevice | undefined;
  let written: number[] | null = null;
  let toRead: Uint8Array = new Uint8Array();
  let readCount = 0;

  const after = (bits: number, act: () => void) =>
    chip.addClockEvent(act, Math.round((bits * CLOCK_HZ) / twi.sclFrequency));
  const deliver = () => {
    if (written !== null) device?.write(Uint8Array.from(written));
    written = null;
  };
  /** Waits until the bus is free. */
  const begin = () =>
    after(1, () => {
      if (isHeld()) begin();
      else twi.completeStart();
    });

  twi.eventHandler = {
    start() {
      deliver();
      begin();
    },
    stop() {
      deliver();
      device = undefined;
      after(1, () => {
        twi.completeStop();
        // A real stop raises no interrupt.
        chip.clearInterrupt({
          address: twiConfig.twiInterrupt,
          flagRegister: twiConfig.TWCR,
          flagMask: 0x80,
          enableRegister: twiConfig.TWCR,
          enableMask: 1,
        });
      });
    },
    connectToSlave(address, isWrite) {
      after(BITS_PER_BYTE, () => {
        device = devices.get(address);
        if (isWrite) written = [];
        else {
          toRead = device?.read(MAX_READ_BYTES) ?? new Uint8Array();
          readCount = 0;
        }
        twi.completeConnect(device !== undefined);
      });
    },
    writeByte(value) {
      after(BITS_PER_BYTE, () => {
        written?.push(value);
        twi.completeWrite(device !== undefined);
      });
    },
    readByte() {
      after(BITS_PER_BYTE, () => {
        twi.completeRead(toRead[readCount] ?? 0xff);
        readCount += 1;
      });
    },
  };
}
