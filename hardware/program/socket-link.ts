/**
 * A Unix socket to which a user's program connects. Only one program is served at a time: a second
 * one is refused as long as the first responds.
 */

import { createServer, type Server, type Socket } from 'node:net';
import { MAX_UNREAD_BYTES, readInSlices } from './line-reader.ts';
import type { ProgramLink, ProgramLinkListener, ProgramLinkPorts } from './link.ts';
import { listenAt, shareSocket } from './socket-path.ts';

export class SocketLink implements ProgramLink {
  readonly waitsFor: string;
  private readonly ports: ProgramLinkPorts;
  private readonly listener: ProgramLinkListener;
  private readonly closeServer: () => Promise<void>;
  private socket: Socket | null = null;
  /** The connected program has sent a report, and has not hung since. */
  private answers = false;

  private constructor(
    path: string,
    ports: ProgramLinkPorts,
    listener: ProgramLinkListener,
    server: Server,
    closeServer: () => Promise<void>,
  ) {
    this.waitsFor = `no program has connected to ${path}`;
    this.ports = ports;
    this.listener = listener;
    this.closeServer = closeServer;
    server.on('connection', (socket) => this.join(socket));
    server.on('error', ({ message }) => ports.onNotice(`${path}: ${message}`));
  }

  /** Creates the socket's folder. Rejects with SocketPathError. */
  static async open(
    path: string,
    ports: ProgramLinkPorts,
    listener: ProgramLinkListener,
    group?: string,
  ): Promise<SocketLink> {
    const server = createServer();
    const closeServer = await listenAt(server, path);
    try {
      if (group !== undefined) shareSocket(path, group);
    } catch (error) {
      await closeServer();
      throw error;
    }
    return new SocketLink(path, ports, listener, server, closeServer);
  }

  write(text: string): void {
    const { socket } = this;
    if (socket !== null && socket.writableLength < MAX_UNREAD_BYTES) socket.write(text);
  }

  answered(): void {
    this.answers = true;
  }

  /** The connection stays open: Roost did not start the program, and cannot restart it. */
  hung(): void {
    this.answers = false;
  }

  async close(): Promise<void> {
    const closed = this.closeServer();
    this.socket?.end();
    this.socket?.destroySoon();
    await closed;
  }

  private join(socket: Socket): void {
    const { ports, listener } = this;
    if (this.socket !== null && this.answers) {
      ports.onNotice('rejected a connection from a second program');
      socket.destroy();
      return;
    }
    if (this.socket !== null)
      this.leave(
        this.socket,
        'the program stopped responding and was replaced by a new connection',
      );
    this.socket = socket;
    this.answers = false;
    socket.on('error', () => {});
    readInSlices(socket, (chunk) => {
      if (this.socket === socket) listener.onBytes(chunk);
    });
    socket.once('close', () => this.leave(socket, 'the program has disconnected'));
    listener.onUp();
  }

  private leave(socket: Socket, reason: string): void {
    if (this.socket !== socket) return;
    this.socket = null;
    socket.destroy();
    this.listener.onDown(reason);
  }
}
