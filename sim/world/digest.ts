/**
 * The trace hash: a 64-bit digest of every frame and event of a run, with their times. Comparing
 * two hashes shows whether two runs were identical.
 */
import type { Message } from '../../src/protocol/index.ts';
import { isRecord, type TraceEvent } from '../../src/runtime/trace.ts';
import type { Frame } from '../../src/wire/frame.ts';
import type { Host } from './host.ts';
import type { Observer } from './observer.ts';
import { finalizeHash, mixHash } from './random-stream.ts';
import type { Schedule } from './schedule.ts';

const time = new Float64Array(1);
const timeBits = new Uint32Array(time.buffer);

export class TraceDigest implements Observer {
  private readonly schedule: Schedule;
  private high = 0;
  private low = 0x9e3779b9;

  constructor(schedule: Schedule) {
    this.schedule = schedule;
  }

  onSay(host: Host, _message: Message, frame: Frame): void {
    this.add(host.index, frame.tag[0]);
  }

  onEvent(host: Host, event: TraceEvent): void {
    // The hash must not depend on whether frames and steps are traced.
    if (isRecord(event.event)) return;
    const fence = 'fence' in event && typeof event.fence === 'object' ? event.fence : null;
    let name = event.event.length;
    for (let at = 0; at < event.event.length; at += 1)
      name = mixHash(name, event.event.charCodeAt(at));
    this.add(host.index + 256, name + (fence ? fence.epoch * 65_536 + fence.counter : 0));
  }

  onDown(host: Host): void {
    this.add(host.index + 512, host.incarnation);
  }

  /** 16 hexadecimal digits. */
  get text(): string {
    const half = (word: number): string => finalizeHash(word).toString(16).padStart(8, '0');
    return half(this.high) + half(this.low);
  }

  private add(what: number, word: number): void {
    time[0] = this.schedule.nowMs;
    this.high = mixHash(mixHash(mixHash(this.high, what), word), timeBits[0]!);
    this.low = mixHash(mixHash(mixHash(this.low, timeBits[1]!), word), this.high);
  }
}
