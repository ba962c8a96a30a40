/**
 * The program memory of an ATmega328P, which survives resets and power loss. If it ends in a boot
 * loader, the chip starts there (fuse BOOTRST), and the boot loader may write the rest
 * (self-programming.ts).
 */
import { FLASH_BYTES, flashOf } from '../../../../hardware/board/intel-hex.ts';

/** Where a boot section may begin (fuses BOOTSZ; data sheet, table 27-7). */
const BOOT_SECTIONS = [0x7000, 0x7800, 0x7c00, 0x7e00];

export interface FlashOptions {
  /** The firmware as Intel HEX text. Null leaves the flash erased, as on a new chip. */
  readonly hex: string | null;
  /** The boot loader as Intel HEX text, which allows flashing over the port. Default: none. */
  readonly bootLoader?: string | null;
}

export class Flash {
  readonly bytes: Uint8Array;
  /** The same memory, as the processor reads it. */
  readonly words: Uint16Array;
  /** First byte of the boot section; null without a boot loader. */
  readonly bootByte: number | null;

  /** Throws a user-readable error if a HEX file is invalid. */
  constructor({ hex, bootLoader = null }: FlashOptions) {
    this.bytes = hex === null ? new Uint8Array(FLASH_BYTES).fill(0xff) : flashOf(hex);
    this.words = new Uint16Array(this.bytes.buffer);
    this.bootByte = bootLoader === null ? null : this.addBootLoader(flashOf(bootLoader));
  }

  /** The address of the word at which the processor starts. */
  get startWord(): number {
    return (this.bootByte ?? 0) / 2;
  }

  /** Replaces everything except the boot loader. */
  write(hex: string): void {
    const end = this.bootByte ?? FLASH_BYTES;
    this.bytes.set(flashOf(hex).subarray(0, end));
  }

  private addBootLoader(image: Uint8Array): number {
    const first = image.findIndex((byte) => byte !== 0xff);
    if (!BOOT_SECTIONS.includes(first)) {
      const sections = BOOT_SECTIONS.map((at) => `0x${at.toString(16)}`).join(', ');
      throw new Error(
        `the boot loader starts at 0x${Math.max(0, first).toString(16)}, but on an Arduino Uno it must start at one of ${sections}`,
      );
    }
    this.bytes.set(image.subarray(first), first);
    return first;
  }
}
