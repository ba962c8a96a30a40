/** One report on its way. Nothing confirms a report, so an urgent one is sent several times. */

import { REPORT_PIECE_BYTES } from '../../../../src/radio/transmit.ts';
import { MAX_PARTS, type Report } from '../../../../src/wire/service-frames.ts';

export class Pieces {
  private readonly number: number;
  private readonly bytes: Uint8Array;
  private readonly parts: number;
  private readonly total: number;
  private sent = 0;

  /** Every pass has the same number, so the gateway can combine their pieces. */
  constructor(number: number, bytes: Uint8Array | null, passes: number) {
    const parts = Math.ceil((bytes?.length ?? 0) / REPORT_PIECE_BYTES);
    this.number = number;
    this.bytes = bytes ?? new Uint8Array();
    this.parts = parts;
    this.total = parts > MAX_PARTS ? 0 : passes * parts;
  }

  /** True from the start for a report that is too large. */
  get isDone(): boolean {
    return this.sent >= this.total;
  }

  get isRepeating(): boolean {
    return this.sent >= this.parts;
  }

  get next(): Report {
    const { number, parts } = this;
    const part = this.sent % parts;
    const bytes = this.bytes.slice(part * REPORT_PIECE_BYTES, (part + 1) * REPORT_PIECE_BYTES);
    return { kind: 'report', number, part, parts, bytes };
  }

  advance(): void {
    this.sent += 1;
  }
}
