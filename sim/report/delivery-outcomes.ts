/** Why a frame was lost (sim/air/transmission.ts), and where its arrow ends. */
import type { Arrival } from './frames.ts';

interface Reason {
  readonly help: string;
  /** From 0 at the sender to 1 at the receiver. */
  readonly reach: number;
}

const AT_RECEIVER = 0.84;
const ON_THE_WAY = 0.5;
const AT_SENDER = 0.12;

const LOST: Readonly<Record<string, Reason>> = {
  cut: { help: 'the link between sender and receiver was down', reach: ON_THE_WAY },
  faded: { help: 'the signal was too weak at the receiver', reach: 0.68 },
  deaf: { help: 'the receiver was transmitting or switched off', reach: AT_RECEIVER },
  collision: { help: 'the frame collided with another frame', reach: AT_RECEIVER },
  broken: { help: 'the sender lost power during the transmission', reach: AT_SENDER },
  overrun: { help: "the buffer of the receiver's modem was full", reach: AT_RECEIVER },
  struck: { help: 'the frame was hit by simulated random loss', reach: ON_THE_WAY },
  merged: { help: 'the frame merged with the next frame', reach: AT_RECEIVER },
  down: { help: 'the receiver was not running', reach: AT_RECEIVER },
  'too-long': { help: 'the frame was too long for the radio', reach: AT_SENDER },
  'queue-full': { help: "the queue of the sender's modem was full", reach: AT_SENDER },
  'duty-cycle': { help: 'the sender had reached its duty-cycle limit', reach: AT_SENDER },
  'over-budget': { help: 'the sender had no air time left', reach: AT_SENDER },
  'channel-busy': { help: 'the channel never became free', reach: AT_SENDER },
  'power-off': { help: 'the sender was switched off before it could send', reach: AT_SENDER },
};

const REFUSED: Readonly<Record<string, string>> = {
  replayed: 'the frame was a duplicate or a replay',
  'old-boot': 'the frame came from an earlier boot of its sender',
  unproven: 'the sender had not been verified since it last started',
  echo: 'the member received its own frame',
};

/** Delivery outcome 0 of every report. */
export const HEARD = {
  name: 'received',
  group: 'heard',
  help: 'the frame was received',
  reach: 1,
} as const;

export function deliveryOutcomeOf({ group, reason, to }: Pick<Arrival, 'group' | 'reason' | 'to'>) {
  switch (group) {
    case 'heard':
      return HEARD;
    case 'refused':
      return { name: `rejected: ${reason}`, group, help: REFUSED[reason] ?? reason, reach: 1 };
    case 'lost': {
      const known = LOST[reason];
      const reach = to === null ? AT_SENDER : (known?.reach ?? AT_RECEIVER);
      return { name: `lost: ${reason}`, group, help: known?.help ?? reason, reach };
    }
  }
}
