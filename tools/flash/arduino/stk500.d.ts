/** What is used of stk500 2.0.3, which has no types of its own: how a command is said and its answer waited for. */

declare module 'stk500/lib/sendCommand.js' {
  import type { EventEmitter } from 'node:events';

  export interface Command {
    /** The word and its arguments, to which the end is added; or bytes that have their end already. */
    readonly cmd: readonly number[] | Buffer;
    /** The whole answer, where it is always the same. */
    readonly responseData?: Buffer;
    /** Bytes of the answer, with its first and its last, where it is not. */
    readonly responseLength?: number;
    /** Milliseconds. */
    readonly timeout: number;
  }

  export default function sendCommand(
    stream: EventEmitter,
    command: Command,
    done: (error: Error | null, answer?: Buffer) => void,
  ): void;
}

declare module 'stk500/lib/statics.js' {
  const statics: {
    readonly Cmnd_STK_GET_SYNC: number;
    readonly Cmnd_STK_ENTER_PROGMODE: number;
    readonly Cmnd_STK_LOAD_ADDRESS: number;
    readonly Cmnd_STK_PROG_PAGE: number;
    readonly Cmnd_STK_READ_PAGE: number;
    readonly Cmnd_STK_LEAVE_PROGMODE: number;
    readonly Cmnd_STK_READ_SIGN: number;
    readonly Sync_CRC_EOP: number;
    readonly OK_RESPONSE: Buffer;
  };
  export default statics;
}
