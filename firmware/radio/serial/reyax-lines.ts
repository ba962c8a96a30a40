/**
 * Parses the output of a REYAX module into lines and length-prefixed received data.
 *
 * The data may contain commas and line endings, so it is delimited by its length. Malformed input
 * discards only the line that contains it.
 */

import { decodeLatin1 } from './inbox.ts';

export type ReyaxOutput =
  /** A line, without its terminator. */
  | { readonly said: 'line'; readonly line: string }
  /** +RCV=address,length,data,rssi,snr. */
  | { readonly said: 'received'; readonly data: string }
  /** Bytes that are neither. */
  | { readonly said: 'noise'; readonly bytes: number };

/** The maximum payload (RYLR998 AT command guide, AT+SEND). */
export const REYAX_DATA_BYTES = 240;
/** The payload, plus at most `+RCV=65535,240,` before it and `,-128,-128` and CR LF after it. */
const HELD_BYTES = REYAX_DATA_BYTES + 40;

const HEAD = /^\+RCV=(\d{1,5}),(\d{1,3}),/;
const HEAD_LENGTH = '+RCV=65535,240,'.length;
const TAIL = /^,-?\d{1,4},-?\d{1,4}\r?\n/;
const TAIL_LENGTH = ',-1280,-1280\r\n'.length;

/** A streaming parser with a bounded buffer. It holds one character per byte. */
export class ReyaxLines {
  private held = '';
  /** Bytes discarded from an overlong line. The rest of that line is noise too. */
  private lost = 0;

  push(bytes: Uint8Array, on: (said: ReyaxOutput) => void): void {
    // Process the input in chunks, so that the buffer stays bounded.
    for (let from = 0; from < bytes.length; from += HELD_BYTES) {
      this.held += decodeLatin1(bytes.subarray(from, from + HELD_BYTES));
      this.takeAll(on);
    }
  }

  private takeAll(on: (said: ReyaxOutput) => void): void {
    let at = 0;
    for (;;) {
      const taken = this.take(at, on);
      if (taken === 0) break;
      at += taken;
    }
    this.held = this.held.slice(at);
    if (this.held.length <= HELD_BYTES) return;
    this.lost += this.held.length;
    this.held = '';
  }

  /** Consumes one item at `at` and returns its length, or 0 if the item is incomplete. */
  private take(at: number, on: (said: ReyaxOutput) => void): number {
    const rest = this.held.slice(at);
    const received = this.lost > 0 ? null : receivedIn(rest);
    if (received === 'incomplete') return 0;
    if (received !== null) {
      on({ said: 'received', data: received.data });
      return received.length;
    }
    const end = rest.indexOf('\n');
    if (end === -1) return 0;
    const line = rest.slice(0, end).replace(/\r$/, '');
    if (this.lost > 0 || /^\+RCV=/.test(line) || /[^\x20-\x7e]/.test(line))
      on({ said: 'noise', bytes: this.lost + end + 1 });
    else if (line !== '') on({ said: 'line', line });
    this.lost = 0;
    return end + 1;
  }
}

/** Parses a +RCV item at the start of the text. Null if the text starts with anything else. */
function receivedIn(text: string): { data: string; length: number } | 'incomplete' | null {
  if (!text.startsWith('+RCV=')) return null;
  const head = HEAD.exec(text);
  // Until a line ending arrives, the header may still be incomplete.
  if (head === null) return text.length < HEAD_LENGTH && !text.includes('\n') ? 'incomplete' : null;
  const length = Number(head[2]);
  if (length > REYAX_DATA_BYTES) return null;
  const from = head[0].length;
  const rest = text.slice(from + length);
  const tail = TAIL.exec(rest);
  if (tail !== null)
    return { data: text.slice(from, from + length), length: from + length + tail[0].length };
  return rest.length < TAIL_LENGTH && !rest.includes('\n') ? 'incomplete' : null;
}
