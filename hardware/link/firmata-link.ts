/**
 * The link to a Firmata board on a serial port. It opens the port, starts a session, and reconnects
 * with backoff after any failure. A board that was reset immediately gets a new session on the same
 * open port.
 */

import { errorMessage } from '../../src/common/format.ts';
import { allSent } from '../serial/all-sent.ts';
import { openPort } from '../serial/open-port.ts';
import { describePortError, unplugged } from '../serial/port-errors.ts';
import type { FirmataBoard, LinkListener, LinkPlan } from './board-link.ts';
import type { LinkPorts } from './connection.ts';
import { FirmataSession } from './firmata-session.ts';
import { Line } from './line.ts';
import { ReconnectingLink } from './reconnecting-link.ts';
import type { SerialStream } from './serial-stream.ts';

/** The state of the port from one open to its close. */
interface PortConnection {
  readonly stream: SerialStream;
  line: Line | null;
  session: FirmataSession | null;
  over: boolean;
}

/** How long to wait for a stuck port to send its last bytes. */
const CLOSE_WITHIN_MS = 1000;

/** The baud rate of StandardFirmata and of Roost's firmware. */
export const BAUD = 57_600;

export class FirmataLink extends ReconnectingLink<FirmataBoard> {
  private readonly port: string;
  private connection: PortConnection | null = null;
  /** Resolves when all earlier connections have released the port. */
  private releasing: Promise<void> = Promise.resolve();

  constructor(
    port: string,
    plan: LinkPlan,
    ports: LinkPorts,
    listener: LinkListener<FirmataBoard>,
  ) {
    super(plan, ports, listener);
    this.port = port;
    this.start();
  }

  protected override async shutDown(): Promise<void> {
    if (this.connection !== null) this.dispose(this.connection);
    this.dropBoard();
    await this.opening;
    await this.releasing;
  }

  protected override async open(): Promise<void> {
    // The port cannot be opened while it is still being released.
    await this.releasing;
    if (this.isClosing) return;
    let stream: SerialStream;
    try {
      stream = await (this.ports.openPort?.(this.port) ?? openPort(this.port, BAUD));
    } catch (error) {
      this.fail(errorMessage(error));
      return;
    }
    const connection: PortConnection = { stream, line: null, session: null, over: false };
    stream.on('data', (bytes) => connection.line?.take(bytes));
    stream.on('close', () => this.end(connection, unplugged(this.port)));
    stream.on('error', (error) => void this.handlePortError(connection, error));
    if (this.isClosing) {
      this.dispose(connection);
      return;
    }
    this.connection = connection;
    this.begin(connection);
  }

  private begin(connection: PortConnection): void {
    const line = new Line((bytes) => {
      if (!connection.over && connection.stream.isOpen !== false) connection.stream.write(bytes);
    });
    connection.line = line;
    connection.session = new FirmataSession({
      port: this.port,
      line,
      plan: this.plan,
      ports: this.ports,
      onUp: (live) => this.comeUp(connection, live),
      onTrip: (state) => {
        if (!connection.over) this.listener.onTrip(state);
      },
      onRefused: (reason) => this.listener.onRefused?.(reason),
      onAllClear: () => this.listener.onAllClear?.(),
      onEnd: (reason, again) => {
        if (again) this.restartSession(connection, reason);
        else this.end(connection, reason);
      },
    });
  }

  private comeUp(connection: PortConnection, live: FirmataBoard): void {
    if (connection.over) return;
    this.reportUp(live, `connected to the board at ${this.port}: ${live.firmware}`);
  }

  /** The board was reset: it is still connected, but has lost its configuration. */
  private restartSession(connection: PortConnection, reason: string): void {
    if (connection.over) return;
    // Start the new session first, because the listener may close the link.
    this.begin(connection);
    this.reportDown(reason);
  }

  private async handlePortError(
    connection: PortConnection,
    error: Error | null | undefined,
  ): Promise<void> {
    if (connection.over) return;
    const text = error?.message ?? '';
    this.end(
      connection,
      text === '' ? unplugged(this.port) : await describePortError(this.port, text),
    );
  }

  private end(connection: PortConnection, reason: string): void {
    if (connection.over) return;
    this.dispose(connection);
    this.fail(reason);
  }

  private fail(reason: string): void {
    if (this.isClosing) return;
    this.retry.schedule();
    this.reportDown(reason);
  }

  /** Stops all events from this connection and releases its port. */
  private dispose(connection: PortConnection): void {
    if (connection.over) return;
    connection.session?.close();
    connection.over = true;
    if (this.connection === connection) this.connection = null;
    const given = this.releasePort(connection.stream);
    this.releasing = Promise.all([this.releasing, given]).then(() => {});
  }

  private releasePort(stream: SerialStream): Promise<void> {
    if (stream.isOpen === false) return Promise.resolve();
    return new Promise((resolve) => {
      const { clock, makeTimer } = this.ports;
      let isClosing = false;
      const done = (): void => {
        timer.set(null);
        resolve();
      };
      const close = (): void => {
        if (isClosing) return;
        isClosing = true;
        if (stream.isOpen === false) done();
        else stream.close(done);
      };
      const timer = makeTimer(() => {
        close();
        done();
      });
      timer.set(clock.nowMs() + CLOSE_WITHIN_MS);
      // Closing earlier would discard the last bytes, which turn the outputs off.
      void allSent(stream).then(close);
    });
  }
}
