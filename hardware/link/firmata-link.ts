/**
 * The link to a Firmata board on a serial port. It opens the port, starts a session, and reconnects
 * with backoff after any failure. A board that was reset immediately gets a new session on the same
 * open port.
 */

import { errorMessage } from '../../src/runtime/format.ts';
import { allSent } from '../serial/all-sent.ts';
import { openPort } from '../serial/open-port.ts';
import { describePortTrouble, unplugged } from '../serial/port-trouble.ts';
import type { LinkListener, LinkPlan, LiveBoard } from './board-link.ts';
import type { LinkPorts } from './connection.ts';
import { FirmataSession } from './firmata-session.ts';
import { Line } from './line.ts';
import { ReconnectingLink } from './reconnecting-link.ts';
import type { SerialStream } from './serial-stream.ts';

/** The state of the port from one open to its close. */
interface Life {
  readonly stream: SerialStream;
  line: Line | null;
  session: FirmataSession | null;
  over: boolean;
}

/** How long to wait for a stuck port to send its last bytes. */
const CLOSE_WITHIN_MS = 1000;

/** The baud rate of StandardFirmata and of Roost's firmware. */
const BAUD = 57_600;

export class FirmataLink extends ReconnectingLink {
  private readonly port: string;
  private life: Life | null = null;
  /** Resolves when all earlier connections have released the port. */
  private leaving: Promise<void> = Promise.resolve();

  constructor(port: string, plan: LinkPlan, ports: LinkPorts, listener: LinkListener) {
    super(plan, ports, listener);
    this.port = port;
    this.start();
  }

  protected override async shutDown(): Promise<void> {
    if (this.life !== null) this.bury(this.life);
    this.liveBoard = null;
    await this.opening;
    await this.leaving;
  }

  protected override async open(): Promise<void> {
    // The port cannot be opened while it is still being released.
    await this.leaving;
    if (this.isClosing) return;
    let stream: SerialStream;
    try {
      stream = await (this.ports.openPort ?? openSystemPort)(this.port);
    } catch (error) {
      this.fail(errorMessage(error));
      return;
    }
    const life: Life = { stream, line: null, session: null, over: false };
    stream.on('data', (bytes) => life.line?.take(bytes));
    stream.on('close', () => this.end(life, unplugged(this.port)));
    stream.on('error', (error) => void this.broke(life, error));
    if (this.isClosing) {
      this.bury(life);
      return;
    }
    this.life = life;
    this.begin(life);
  }

  private begin(life: Life): void {
    const line = new Line((bytes) => {
      if (!life.over && life.stream.isOpen !== false) life.stream.write(bytes);
    });
    life.line = line;
    life.session = new FirmataSession({
      port: this.port,
      line,
      plan: this.plan,
      ports: this.ports,
      onUp: (live) => this.rise(life, live),
      onTrip: (state) => {
        if (!life.over) this.listener.onTrip(state);
      },
      onEnd: (reason, again) => {
        if (again) this.anew(life, reason);
        else this.end(life, reason);
      },
    });
  }

  private rise(life: Life, live: LiveBoard): void {
    if (life.over) return;
    this.reportUp(live, `the board at ${this.port} is there: ${live.firmware}`);
  }

  /** The board was reset: it is still connected, but has lost its configuration. */
  private anew(life: Life, reason: string): void {
    if (life.over) return;
    // Start the new session first, because the listener may close the link.
    this.begin(life);
    this.reportDown(reason);
  }

  private async broke(life: Life, error: Error | null | undefined): Promise<void> {
    if (life.over) return;
    const text = error?.message ?? '';
    this.end(life, text === '' ? unplugged(this.port) : await describePortTrouble(this.port, text));
  }

  private end(life: Life, reason: string): void {
    if (life.over) return;
    this.bury(life);
    this.fail(reason);
  }

  private fail(reason: string): void {
    if (this.isClosing) return;
    this.retry.again();
    this.reportDown(reason);
  }

  /** Stops all events from this connection and releases its port. */
  private bury(life: Life): void {
    if (life.over) return;
    life.session?.close();
    life.over = true;
    if (this.life === life) this.life = null;
    const given = this.giveBack(life.stream);
    this.leaving = Promise.all([this.leaving, given]).then(() => {});
  }

  private giveBack(stream: SerialStream): Promise<void> {
    if (stream.isOpen === false) return Promise.resolve();
    return new Promise((resolve) => {
      const { clock, makeAlarm } = this.ports;
      let isClosing = false;
      const done = (): void => {
        alarm.set(null);
        resolve();
      };
      const close = (): void => {
        if (isClosing) return;
        isClosing = true;
        if (stream.isOpen === false) done();
        else stream.close(done);
      };
      const alarm = makeAlarm(() => {
        close();
        done();
      });
      alarm.set(clock.nowMs() + CLOSE_WITHIN_MS);
      // Closing earlier would discard the last bytes, which turn the outputs off.
      void allSent(stream).then(close);
    });
  }
}

/** Rejects with a user-facing message. */
function openSystemPort(path: string): Promise<SerialStream> {
  return openPort(path, BAUD);
}
