/**
 * Decides the faults of single frames, from the seed or a script. Each fault has a name that does
 * not depend on the others, so a run can be repeated from any subset of its faults.
 *
 * A random decision is a hash of (seed, purpose, sender, boot, sequence, receiver) rather than the
 * next number of a stream, so no decision shifts another. FoundationDB's and TigerBeetle's
 * simulators share one stream and lack this property.
 */
import { frameNameOf } from '../../src/runtime/frame-name.ts';
import { headerOf } from '../../src/wire/frame.ts';
import type { DecisionSource, FrameFault } from '../air/decisions.ts';
import type { Transmission } from '../air/transmission.ts';
import { finalizeHash, hashOfText, mixHash } from '../world/random-stream.ts';
import type { FrameFaultEvent } from './frames.ts';

interface DecisionLedgerOptions {
  readonly seed: number;
  /** Ids by roster index. */
  readonly names: readonly string[];
  /** Faults that occur in addition to the random ones. */
  readonly script: readonly FrameFaultEvent[];
  /** Receives each fault that occurs. */
  readonly log: ((frameFault: FrameFaultEvent) => void) | null;
  /** The link's number, if it is not the first. */
  readonly link?: number;
}

export class DecisionLedger implements DecisionSource {
  private readonly options: DecisionLedgerOptions;
  private readonly questions = new Map<string, number>();
  private readonly hashOf = (purpose: string): number => hashOfText(this.options.seed, purpose);
  private readonly scripted = new Set<string>();
  /** The copy number of a transmission that is not the first with its frame name. */
  private copies = new WeakMap<Uint8Array, number>();
  private readonly sent = new Map<string, number>();

  constructor(options: DecisionLedgerOptions) {
    this.options = options;
    for (const frameFault of options.script)
      if ((frameFault.link ?? 1) === (options.link ?? 1))
        this.scripted.add(
          `${frameFault.do} ${frameFault.frame} ${frameFault.to} ${frameFault.copy}`,
        );
  }

  forLink(index: number): DecisionLedger {
    const seed = hashOfText(this.options.seed, `link ${index}`);
    const ledger = new DecisionLedger({ ...this.options, seed, link: index + 1 });
    ledger.copies = this.copies;
    return ledger;
  }

  occurs(
    frameFault: FrameFault,
    transmission: Transmission,
    to: number,
    probability: number,
  ): boolean {
    const { log, names, link } = this.options;
    const name = names[to];
    // The replay station is not a member, so what it receives does not matter.
    if (name === undefined) return false;
    const isRandomHit = this.fraction(frameFault, transmission, to) < probability;
    if (!isRandomHit && this.scripted.size === 0) return false;
    const frame = nameOfFrame(names, transmission.bytes);
    const copy = this.copies.get(transmission.bytes) ?? 1;
    const hit = isRandomHit || this.scripted.has(`${frameFault} ${frame} ${name} ${copy}`);
    if (hit && log && frame !== null)
      log({ do: frameFault, frame, to: name, copy, ...(link && { link }) });
    return hit;
  }

  /**
   * Registers a transmission whose frame name may have been used before: a replay, or a frame from
   * a sender that lost its disk and counts from the start. Must be called for every such
   * transmission.
   */
  sendAgain(bytes: Uint8Array): void {
    const { log, names } = this.options;
    const frame = log || this.options.script.length > 0 ? nameOfFrame(names, bytes) : null;
    if (frame === null) return;
    const copy = (this.sent.get(frame) ?? 1) + 1;
    this.sent.set(frame, copy);
    this.copies.set(bytes, copy);
  }

  fraction(purpose: string, transmission: Transmission, to: number): number {
    const question = this.questions.getOrInsertComputed(purpose, this.hashOf);
    const header = headerOf(transmission.bytes);
    if (header === null)
      return finalizeHash(mixHash(mixHash(question, transmission.number), to)) / 2 ** 32;
    const word = (header.source << 24) | (to << 16) | header.boot;
    return finalizeHash(mixHash(mixHash(question, word), header.sequence)) / 2 ** 32;
  }
}

/** `r2/3/17` for frame 17 of r2's boot 3; null for invalid bytes. `names` are by roster index. */
export function nameOfFrame(names: readonly string[], bytes: Uint8Array): string | null {
  const header = headerOf(bytes);
  return header && frameNameOf(names[header.source] ?? `#${header.source}`, header);
}
