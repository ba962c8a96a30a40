/**
 * A virtual serial port: a pty and a symlink to it, held by a socat process.
 *
 * socat waits until a program opens the port and exits when the port is closed. Then a new socat
 * replaces it. The device therefore knows whether a program is connected, and bytes sent to a
 * closed port are never read later. Unplugging kills socat, which hangs up the port like a removed
 * USB device.
 */
import { type ChildProcessByStdio, spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import type { Readable, Writable } from 'node:stream';
import { PortError, type PortPath } from './port-path.ts';

interface PtyListener {
  /** A program has opened the port. */
  onOpen(): void;
  onClose(): void;
  onBytes(bytes: Uint8Array): void;
  /** The port could not be recreated, and stays unplugged. */
  onFailure(reason: string): void;
}

type Socat = ChildProcessByStdio<Writable, Readable, Readable>;

/** How often socat checks whether the port has been opened. */
const POLL_SECONDS = 0.01;
/** The limit of bytes buffered for a program that does not read. Further bytes are lost. */
const BACKLOG_BYTES = 16_384;
/** Give up after this many consecutive socat processes exit without creating a pty. */
const MAX_FAILURES = 3;
const SETPRIV = '/usr/bin/setpriv';

export class Pty {
  private readonly portPath: PortPath;
  private readonly listener: PtyListener;
  private socat: Socat | null = null;
  private isOpen = false;
  private failures = 0;
  /** The device behind the path, while it is there. */
  device: string | null = null;

  constructor(portPath: PortPath, listener: PtyListener) {
    this.portPath = portPath;
    this.listener = listener;
  }

  /** Resolves when the path exists, or rejects with PortError. */
  async plug(): Promise<void> {
    if (this.socat !== null) return;
    this.failures = 0;
    const ready = Promise.withResolvers<void>();
    this.start(ready.resolve, ready.reject);
    await ready.promise;
  }

  /** Resolves when the path is removed and any connected program has been hung up. */
  async unplug(): Promise<void> {
    const { socat } = this;
    if (socat === null) return;
    const ended = new Promise((resolve) => socat.once('close', resolve));
    this.destroy();
    await ended;
  }

  /** Removes the path and the pty synchronously, for use at process exit. */
  destroy(): void {
    const { socat } = this;
    this.socat = null;
    this.leave();
    socat?.kill('SIGKILL');
  }

  /** Bytes to the program; lost while none has the port open. */
  write(bytes: Uint8Array): void {
    if (!this.isOpen || this.socat === null) return;
    if (this.socat.stdin.writableLength + bytes.length > BACKLOG_BYTES) return;
    this.socat.stdin.write(bytes);
  }

  private start(onReady: () => void, onFail: (error: PortError) => void): void {
    const socat = spawnSocat(this.portPath.path);
    this.socat = socat;
    let lastLine = '';
    let isReady = false;
    socat.stdin.on('error', () => {}); // socat has exited, which 'close' handles
    socat.stdout.on('data', (bytes: Buffer) => {
      if (this.socat === socat) this.listener.onBytes(Uint8Array.from(bytes));
    });
    onLines(socat.stderr, (line) => {
      if (this.socat !== socat) return;
      lastLine = line;
      const device = / PTY is (\/\S+)/.exec(line)?.[1];
      if (device !== undefined) {
        try {
          this.portPath.pointAt(device);
        } catch (error) {
          this.destroy();
          onFail(error as PortError);
          // Only the first pty has a caller waiting for it, so notify the listener too.
          this.listener.onFailure((error as PortError).message);
          return;
        }
        this.device = device;
        isReady = true;
        onReady();
      } else if (line.includes('starting data transfer loop')) {
        this.isOpen = true;
        this.listener.onOpen();
      }
    });
    socat.once('error', ({ message }) => {
      lastLine = `${message}; install socat, which creates the virtual serial ports`;
    });
    socat.once('close', () => {
      if (this.socat !== socat) return;
      this.socat = null;
      this.leave();
      this.failures = isReady ? 0 : this.failures + 1;
      if (this.failures < MAX_FAILURES) {
        this.start(onReady, onFail);
        return;
      }
      const error = new PortError(`cannot create ${this.portPath.path}: ${lastLine}`);
      onFail(error);
      this.listener.onFailure(error.message);
    });
  }

  private leave(): void {
    this.portPath.drop();
    this.device = null;
    if (!this.isOpen) return;
    this.isOpen = false;
    this.listener.onClose();
  }
}

/**
 * setpriv makes socat exit with this process. A waiting socat would otherwise outlive a kill.
 *
 * socat gets no terminal options (raw, echo), because it applies them just after creating the path
 * and could overwrite a fast program's settings. As with a real port, the program selects raw mode.
 *
 * socat removes the link itself when it exits. Otherwise the pty's number could be reused before
 * this process removes the link, and a program reopening this path would get another port.
 */
function spawnSocat(path: string): Socat {
  const link = path.replace(/[^\w./-]/gu, '\\$&');
  const pty = `PTY,wait-slave,pty-interval=${POLL_SECONDS},link=${link}`;
  const socat = ['socat', '-d', '-d', '-t0', pty, 'STDIO'];
  const command = existsSync(SETPRIV) ? [SETPRIV, '--pdeathsig', 'KILL', ...socat] : socat;
  return spawn(command[0]!, command.slice(1), { stdio: ['pipe', 'pipe', 'pipe'] });
}

function onLines(stream: Readable, onLine: (line: string) => void): void {
  let rest = '';
  stream.setEncoding('utf8').on('data', (text: string) => {
    const lines = (rest + text).split('\n');
    rest = lines.pop()!.slice(-1000);
    for (const line of lines) onLine(line);
  });
}
