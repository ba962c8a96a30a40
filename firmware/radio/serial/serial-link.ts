/**
 * Keeps a serial port and its module running: opens the port, configures the module, and reconnects
 * after any failure with jittered exponential back-off.
 *
 * Each connection has its own driver session. The link is up once the module is configured. While
 * it is down, outgoing frames are dropped, not buffered.
 */

import type { Timeline } from '../../../src/radio/timeline.ts';
import type { ModuleDriver, Session, SessionEvents } from './driver.ts';
import type { OpenPort, Port } from './port.ts';

interface SerialLinkOptions extends Omit<SessionEvents, 'onFailure'> {
  readonly path: string;
  readonly baud: number;
  readonly driver: ModuleDriver;
  readonly timeline: Timeline;
  readonly openPort: OpenPort;
  readonly firstRetryMs: number;
  readonly longestRetryMs: number;
  /** Random numbers in [0, 1), for back-off jitter. */
  readonly fraction: () => number;
  onUp(): void;
  /** Also called before the first onUp. Not repeated while the reason stays the same. */
  onDown(reason: string): void;
}

/** A link that stayed up this long resets the back-off. */
const SETTLED_MS = 5000;

interface Connection {
  port: Port | null;
  session: Session | null;
  upSinceMs: number | null;
  over: boolean;
}

export class SerialLink {
  private readonly options: SerialLinkOptions;
  private connection: Connection | null = null;
  private retryMs: number;
  private lastReason: string | null = null;
  private closing: Promise<void> | null = null;
  /** Resolves when all earlier ports are closed. */
  private closingPorts: Promise<void> = Promise.resolve();
  /** Resolves when the current connection has finished opening and setup. */
  private starting: Promise<void>;

  constructor(options: SerialLinkOptions) {
    this.options = options;
    this.retryMs = options.firstRetryMs;
    this.starting = this.connect();
  }

  get isUp(): boolean {
    return this.connection !== null && this.connection.upSinceMs !== null;
  }

  put(packed: Uint8Array): void {
    if (this.isUp) this.connection?.session?.put(packed);
  }

  close(): Promise<void> {
    this.closing ??= this.shutDown();
    return this.closing;
  }

  private async shutDown(): Promise<void> {
    const { connection } = this;
    this.connection = null;
    if (connection !== null) this.dispose(connection);
    await this.starting;
    await this.closingPorts;
  }

  private async connect(): Promise<void> {
    const { path, baud, driver, openPort } = this.options;
    const connection: Connection = { port: null, session: null, upSinceMs: null, over: false };
    this.connection = connection;
    const end = (reason: string) => this.end(connection, reason);
    const opened = await openPort(
      { path, baud },
      { onData: (bytes) => connection.over || connection.session?.onData(bytes), onGone: end },
    );
    if (typeof opened === 'string') {
      end(opened);
      return;
    }
    connection.port = opened;
    if (connection.over) {
      this.dispose(connection);
      return;
    }
    connection.session = driver.begin(opened, this.eventsOf(connection));
    const error = await connection.session.ready();
    if (connection.over) return;
    if (error !== null) end(error);
    else this.markUp(connection);
  }

  private eventsOf(connection: Connection) {
    const { options } = this;
    const up = () => !connection.over && connection.upSinceMs !== null;
    return {
      // Input that arrives during setup was meant for an earlier connection.
      onFrame: (frame: Uint8Array, bytes: number) => up() && options.onFrame(frame, bytes),
      onDrop: (reason: string, bytes: number) => up() && options.onDrop(reason, bytes),
      onFinished: () => up() && options.onFinished(),
      onNotice: (text: string) => !connection.over && options.onNotice(text),
      onFailure: (reason: string) => this.end(connection, reason),
    };
  }

  private markUp(connection: Connection): void {
    connection.upSinceMs = this.options.timeline.nowMs;
    this.options.onUp();
  }

  private end(connection: Connection, reason: string): void {
    if (connection.over) return;
    const { timeline, firstRetryMs } = this.options;
    this.connection = null;
    this.dispose(connection);
    if (connection.upSinceMs !== null) {
      this.lastReason = null;
      if (timeline.nowMs - connection.upSinceMs > SETTLED_MS) this.retryMs = firstRetryMs;
    }
    // Schedule the retry first, because the listener may close the link.
    this.retry();
    if (reason === this.lastReason) return;
    this.lastReason = reason;
    this.options.onDown(reason);
  }

  /** Ends the connection's session, ignores its further events, and closes its port. */
  private dispose(connection: Connection): void {
    connection.over = true;
    connection.session?.end();
    const { port } = connection;
    connection.port = null;
    if (port !== null)
      this.closingPorts = Promise.all([this.closingPorts, port.close()]).then(() => {});
  }

  private retry(): void {
    const { timeline, fraction, longestRetryMs } = this.options;
    const jittered = this.retryMs * (0.5 + fraction() / 2);
    this.retryMs = Math.min(this.retryMs * 2, longestRetryMs);
    timeline.at(timeline.nowMs + jittered, () => {
      // The port cannot be reopened until it has finished closing.
      void this.closingPorts.then(() => {
        if (this.closing === null) this.starting = this.connect();
      });
    });
  }
}
