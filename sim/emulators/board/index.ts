/** Entry point for emulated Arduino boards. */

export { BoardEmulator, type EmulatedMember } from './emulator.ts';
export { jsonLine, textLine } from './events.ts';
export { FIRMWARES, firmwareHex } from './mcu/firmware.ts';
export { Flash } from './mcu/flash.ts';
