/**
 * The state that all board links share: up or down, the retry timer, and closing exactly once.
 * Subclasses open and release their own transport.
 */

import type { BoardLink, LinkListener, LinkPlan, LiveBoard } from './board-link.ts';
import type { LinkPorts } from './connection.ts';
import { Retry } from './retry.ts';

export abstract class ReconnectingLink<Live extends LiveBoard = LiveBoard> implements BoardLink {
  protected readonly plan: LinkPlan;
  protected readonly ports: LinkPorts;
  protected readonly listener: LinkListener<Live>;
  protected readonly retry: Retry;
  private liveBoard: LiveBoard | null = null;
  /** The most recent connection attempt. */
  protected opening: Promise<void> = Promise.resolve();
  private closing: Promise<void> | null = null;
  private reasonDown: string | null = null;

  /** A subclass calls `start` at the end of its constructor, once its own fields are set. */
  constructor(plan: LinkPlan, ports: LinkPorts, listener: LinkListener<Live>) {
    this.plan = plan;
    this.ports = ports;
    this.listener = listener;
    this.retry = new Retry(ports.clock, ports.makeTimer, () => this.start());
  }

  get live(): LiveBoard | null {
    return this.liveBoard;
  }

  get downReason(): string | null {
    return this.reasonDown;
  }

  close(): Promise<void> {
    this.retry.stop();
    this.closing ??= this.shutDown();
    return this.closing;
  }

  /** Makes one connection attempt. Reports a failure instead of rejecting. */
  protected abstract open(): Promise<void>;

  /** Releases the transport for good, including an attempt that is still in progress. */
  protected abstract shutDown(): Promise<void>;

  protected get isClosing(): boolean {
    return this.closing !== null;
  }

  protected start(): void {
    this.opening = this.open();
  }

  protected reportUp(live: Live, notice: string): void {
    this.liveBoard = live;
    this.reasonDown = null;
    this.retry.succeeded();
    this.ports.onNotice(notice);
    this.listener.onUp(live);
  }

  /** For a link that is closing, whose listener expects no more reports. */
  protected dropBoard(): void {
    this.liveBoard = null;
  }

  /** Stays silent if the link was already down for the same reason. */
  protected reportDown(reason: string): void {
    const wasUp = this.liveBoard !== null;
    this.liveBoard = null;
    if (!wasUp && reason === this.reasonDown) return;
    this.reasonDown = reason;
    this.ports.onNotice(reason);
    this.listener.onDown(reason);
  }
}
