/** What the sessions of modules with a command interface share: they answer commands and frames. */

import type { Timeline } from '../../../src/radio/timeline.ts';
import type { Session, SessionEvents } from './driver.ts';
import type { Port } from './port.ts';

/** The session fails after this many frames without a reply. */
const MAX_UNANSWERED_FRAMES = 5;

export const RESTARTED = 'the radio module restarted unexpectedly; check its power supply';

export abstract class CommandSession<Config, Reply> implements Session {
  protected readonly config: Config;
  protected readonly port: Port;
  protected readonly timeline: Timeline;
  protected readonly events: SessionEvents;
  /** Receives the replies to the pending command. */
  protected onReply: ((reply: Reply | null) => void) | null = null;
  protected isReady = false;
  protected receivedBytes = 0;
  protected unansweredFrames = 0;
  private isOver = false;

  constructor(config: Config, port: Port, timeline: Timeline, events: SessionEvents) {
    this.config = config;
    this.port = port;
    this.timeline = timeline;
    this.events = events;
  }

  abstract ready(): Promise<string | null>;
  abstract onData(bytes: Uint8Array): void;
  /** The command that transmits this frame. */
  protected abstract sendCommand(packed: Uint8Array): Uint8Array;

  put(packed: Uint8Array): void {
    this.unansweredFrames += 1;
    if (this.unansweredFrames <= MAX_UNANSWERED_FRAMES) this.port.write(this.sendCommand(packed));
    else this.events.onFailure('the radio module stopped responding; check its power and wiring');
  }

  end(): void {
    this.isOver = true;
    this.onReply?.(null);
  }

  /** Resolves to the first reply that answers the command, or to null on timeout. */
  protected request(command: Uint8Array, isAnswer: (reply: Reply) => boolean, withinMs: number) {
    return new Promise<Reply | null>((resolve) => {
      const take = (reply: Reply | null) => {
        if (this.onReply !== take || (reply !== null && !isAnswer(reply))) return;
        this.onReply = null;
        resolve(reply);
      };
      this.onReply = take;
      this.timeline.at(this.timeline.nowMs + withinMs, () => take(null));
      if (this.isOver) take(null);
      else this.port.write(command);
    });
  }
}
