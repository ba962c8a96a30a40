/**
 * Acquires a slot in the roster for an identical robot. Until it has one, the robot is not a member
 * and exchanges only slot messages. Its body is commanded to leave any pad and then stay still.
 */

import { type MemberIndex, memberId, withNewDisk } from '../../../src/protocol/index.ts';
import { PlaceDriver } from '../../../src/runtime/place-driver.ts';
import { encodePlaces } from '../../../src/runtime/places-file.ts';
import type { Body } from '../../../src/runtime/ports.ts';
import { FrameCodec } from '../../../src/wire/frame.ts';
import { openRobot } from '../../body/open-body.ts';
import { ALIKE_ID } from '../../config/shared-id.ts';
import type { SwarmConfig } from '../../config/swarm-config.ts';
import { memberCredentials } from '../../mqtt/broker-access.ts';
import { clockAlarm } from '../../platform/alarm.ts';
import { monotonicClock } from '../../platform/clock.ts';
import { nodeCrypto } from '../../platform/crypto.ts';
import type { Log } from '../../platform/log.ts';
import { systemRandom } from '../../platform/random.ts';
import { realTimeline } from '../../platform/timeline.ts';
import { openRadio } from '../../radio/open-radio.ts';
import { MemberService } from '../../service/member-service.ts';
import { loadStartKeys } from '../start-keys.ts';
import { openBookFile } from './book-file.ts';

export interface SeekOptions {
  readonly config: SwarmConfig;
  readonly log: Log;
  /** The version of Roost. */
  readonly version: string;
}

export interface Seeking {
  /** The slot, or null if the search was stopped first. */
  readonly place: Promise<MemberIndex | null>;
  /** The robot had no slot before. */
  readonly isNew: boolean;
  stop(): void;
}

/** Rejects like startMember. The caller must hold the identity `robot` of the state folder. */
export async function seekPlace({ config, log, version }: SeekOptions): Promise<Seeking> {
  const { roster, timing, swarm, zone } = config;
  const random = systemRandom();
  const file = openBookFile({
    ...{ folder: config.state, id: ALIKE_ID, isRobot: true, random, log },
  });
  const { book, store } = file;
  if (book.settled) {
    await store.close();
    return { place: Promise.resolve(book.place), isNew: false, stop: () => {} };
  }
  const clock = monotonicClock();
  const credentials = memberCredentials(config, ALIKE_ID);
  const { ring } = loadStartKeys(config, ALIKE_ID);
  const codec = new FrameCodec({ crypto: nodeCrypto, ring, swarm, zone, roster });
  const timeline = realTimeline(clock);
  const service = new MemberService({
    ...{ role: 'robot', id: ALIKE_ID, version, log, clock },
    describe: () => ({ phase: 'looking for a place' }),
  });
  const ended = Promise.withResolvers<MemberIndex | null>();
  let places: PlaceDriver | null = null;
  const { radio } = openRadio({
    ...{ config, id: ALIKE_ID, credentials, timeline },
    onNotice: (text) => log.warn(`radio: ${text}`),
    onUnsent: () => {},
    listener: {
      onFrame(bytes) {
        const frame = codec.open(bytes);
        if (typeof frame !== 'string' && frame.message.kind === 'seat') places?.take(frame.message);
      },
      onDrop: () => {},
      onLink(up, reason) {
        if (up) log.info('radio: connected');
        else log.warn(`radio: ${reason}`);
        service.setLink(up);
      },
    },
  });
  const body = await openAnyBody(config, clock, log);
  log.info(`looks for a place among the ${roster.robots.length} robots of swarm ${swarm}`);
  places = new PlaceDriver(
    { roster, timing, guard: null },
    book,
    {
      ...{ codec, clock, random, crypto: nodeCrypto },
      store: service.watchStore(store),
      makeAlarm: (ring) => service.watchAlarm(clockAlarm(clock, ring)),
      send: (frame) => radio.send(frame),
    },
    {
      onSettled(place) {
        log.info(`is ${memberId(roster, place)} from now on`);
        ended.resolve(place);
      },
      onWaits: (isFull) => log.warn(isFull ? fullText(config) : fewText(config)),
    },
  );
  places.start();
  service.running();
  const close = async (): Promise<void> => {
    places?.close();
    await Promise.all([store.close(), body.close(), radio.close()]);
    timeline.close();
    service.close();
  };
  const place = ended.promise.then(async (found) => {
    await close();
    return found;
  });
  return { place, isNew: true, stop: () => ended.resolve(null) };
}

/** The slot is not known yet, but all robots have the same board, so any index works. */
async function openAnyBody(
  config: SwarmConfig,
  clock: ReturnType<typeof monotonicClock>,
  log: Log,
): Promise<Body> {
  let open: Body | null = null;
  const clear = (): void => {
    if (open && open.report().place === 'docked') open.command({ do: 'leave' });
  };
  const onNotice = (text: string) => log.warn(`board: ${text}`);
  open = await openRobot({ config, self: 0, clock, onNotice }, clear);
  clear();
  return open;
}

function fullText({ roster }: SwarmConfig): string {
  return (
    `all ${roster.robots.length} places of the swarm are taken, so this robot waits: it gets no charge; ` +
    'take it away, or give the swarm more places and new state (docs/run/identical-robots.md)'
  );
}

function fewText({ roster }: SwarmConfig): string {
  const half = Math.floor(roster.robots.length / 2) + 1;
  return (
    `has no place yet: at least ${half} robots have to be on for the first start, and more than half of the ` +
    "pads' controllers; it goes on asking"
  );
}

/**
 * Gives up the slot because another robot uses it with a copy of this disk. The next start acquires
 * a new one.
 */
export async function giveUpPlace({ state }: SwarmConfig, log: Log): Promise<void> {
  const random = systemRandom();
  const { book, store } = openBookFile({
    ...{ folder: state, id: ALIKE_ID, isRobot: true, random, log },
  });
  const saved = store.save(encodePlaces(nodeCrypto, withNewDisk(book, random.uint32() || 1)));
  await Promise.all([saved, store.close()]);
}
