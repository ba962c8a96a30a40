/** Connects a session to the member that has started this program, over stdin and stdout. */

import { Socket } from 'node:net';
import { createInterface } from 'node:readline';
import type { EndReason, LastOrder } from '../../hardware/program/messages.ts';
import type { Session } from './session.ts';

/** Why a member left the swarm. `twin` means that another process has the same identity. */
export type JoinEnd = EndReason;

export interface JoinedMember {
  /** Resolves when the member has stopped, with or without `close`. */
  readonly ended: Promise<JoinEnd>;
  /** Stops the member gracefully: a robot leaves its pad first. */
  close(): Promise<void>;
}

/** How long the program may clean up after `ended`. The bench allows 1.8 s for the whole exit. */
const CLEAN_UP_MS = 300;

let input: Socket | undefined;

export function connect<Order>(session: Session<Order>): JoinedMember {
  if (input !== undefined) {
    const message =
      'this program has already joined the swarm; give each robot and pad a separate program in the swarm file';
    throw Object.assign(new Error(message), { code: 'ERR_ROOST_ALREADY_JOINED' });
  }
  const socket = new Socket({ fd: 0, writable: false });
  input = socket;
  let reason: JoinEnd = 'closed';
  const ended = new Promise<JoinEnd>((resolve) => {
    socket.once('close', () => {
      session.end();
      resolve(reason);
    });
  });
  const obey = (order: Order & LastOrder): void => {
    reason = order.ended ?? reason;
    if (order.ended) disconnect();
    else session.obey(order);
  };
  // Roost has exited, which the end of the input shows too.
  for (const stream of [socket, process.stdout, process.stderr]) stream.on('error', () => {});
  // By then, the program has reported its contacts, and registered its handlers.
  setImmediate(() => {
    session.open();
    createInterface({ input: socket })
      .on('line', (line) => obey(JSON.parse(line)))
      .on('error', () => {});
  });
  return {
    ended,
    async close() {
      session.requestClose();
      await ended;
    },
  };
}

/** Ends the session but not the member, which keeps the pad and restarts the program. */
export function disconnect(): void {
  input?.destroy();
}

/** An open port would keep the program running. */
export function exitAfterEnd<Joined extends Pick<JoinedMember, 'ended'>>(joined: Joined): Joined {
  void joined.ended.then(() => setTimeout(() => process.exit(), CLEAN_UP_MS).unref());
  return joined;
}
