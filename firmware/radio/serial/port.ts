/** The serial port interface that drivers use. serialport-port.ts implements it for real ports. */

/** Control lines that the computer drives. */
export type OutputLine = 'rts' | 'dtr';
/** Control lines that the computer reads. */
export type InputLine = 'cts' | 'dsr';

/** An open port. No method throws: failures are reported to the listener. */
export interface Port {
  /** Writes immediately. The bytes are dropped if the port has failed or its backlog is full. */
  write(bytes: Uint8Array): void;
  /**
   * Drives a line. Asserted is LOW at the pins of a TTL adapter, and opening the port asserts both
   * lines. False if the port has no such line, as with a pty.
   */
  setLine(line: OutputLine, asserted: boolean): Promise<boolean>;
  /** Whether a line is asserted (LOW at the pin). Null if the port has no such line. */
  readLine(line: InputLine): Promise<boolean | null>;
  /** Changes the baud rate. False if the port does not support it. */
  setBaud(baud: number): Promise<boolean>;
  /** Drains pending bytes for at most half a second, then closes the port. */
  close(): Promise<void>;
}

export interface PortListener {
  /** The port may reuse `bytes` after the call. */
  onData(bytes: Uint8Array): void;
  /** The port has failed, for a human-readable reason. Not called after close(). */
  onGone(reason: string): void;
}

/** Resolves to the port, or to an error message. */
export type OpenPort = (
  at: { readonly path: string; readonly baud: number },
  listener: PortListener,
) => Promise<Port | string>;
