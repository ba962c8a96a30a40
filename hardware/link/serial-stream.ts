/**
 * The part of serialport's SerialPort that the link uses, so that an emulated Arduino can replace
 * it.
 */

export interface SerialStream {
  /** False once closed or unplugged; absent if the stream cannot tell. */
  readonly isOpen?: boolean;
  write(bytes: Uint8Array, done?: (error?: Error | null) => void): unknown;
  /** Calls back when all written bytes have been transmitted. */
  drain?(done: (error?: Error | null) => void): unknown;
  on(event: 'data', listener: (bytes: Uint8Array) => void): unknown;
  /** `close` comes with an error when the port was unplugged. */
  on(event: 'close' | 'error', listener: (error?: Error | null) => void): unknown;
  close(done?: (error?: Error | null) => void): unknown;
}
