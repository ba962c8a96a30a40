/** A replay attacker: records the frames of a channel and later resends them unchanged. */
import { frameNameOf } from '../../src/runtime/frame-name.ts';
import { headerOf } from '../../src/wire/frame.ts';
import type { Swarm } from '../world/swarm.ts';
import { senderOf } from './fields.ts';

const KEPT = 2000;

interface Replay {
  /** A frame name, to send it `count` times, or a member, for its last `count` frames. */
  readonly recorded: string;
  readonly to: string;
  readonly count: number;
}

interface Recorded {
  readonly from: string;
  readonly bytes: Uint8Array;
}

export class FrameRecorder {
  private readonly swarm: Swarm;
  private readonly sendAgain: (bytes: Uint8Array) => void;
  /** A ring buffer of the newest frames. */
  readonly frames: Recorded[] = [];
  private next = 0;

  /** `sendAgain` is called before each replay on the air. */
  constructor(swarm: Swarm, sendAgain: (bytes: Uint8Array) => void = () => {}) {
    this.swarm = swarm;
    this.sendAgain = sendAgain;
    swarm.observers.push({
      onSay: (host, _message, _frame, bytes) => {
        this.frames[this.next] = { from: host.name, bytes };
        this.next = (this.next + 1) % KEPT;
      },
    });
  }

  /** Replays frames to all members or to one. Frames that were never recorded are skipped. */
  replay({ recorded, to, count }: Replay): void {
    const sender = senderOf(recorded);
    const oldestFirst = [...this.frames.slice(this.next), ...this.frames.slice(0, this.next)];
    const said = oldestFirst.filter(({ from }) => from === sender);
    const found =
      recorded === sender
        ? said.slice(-count)
        : said
            .filter((kept) => nameOf(kept) === recorded)
            .flatMap((kept) => Array<Recorded>(count).fill(kept));
    for (const { bytes } of found) {
      const copy = bytes.slice();
      if (to !== 'all') {
        this.swarm.deliverDirect(to, copy);
        continue;
      }
      this.sendAgain(copy);
      this.swarm.air.send(this.swarm.replayStation, copy);
    }
  }
}

export function nameOf({ from, bytes }: Recorded): string {
  return frameNameOf(from, headerOf(bytes)!);
}
