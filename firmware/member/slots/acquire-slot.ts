/**
 * Acquires a slot in the roster for an identical robot. Until it has one, the robot is not a member
 * and exchanges only slot messages. Its body is commanded to leave any pad and then stay still.
 */

import { type MemberIndex, memberId, withNewDisk } from '../../../src/protocol/index.ts';
import type { Body, Clock, Random } from '../../../src/runtime/ports.ts';
import { SlotDriver } from '../../../src/runtime/slot-driver.ts';
import { encodeSlotLedger } from '../../../src/runtime/slots-file.ts';
import { FrameCodec } from '../../../src/wire/frame.ts';
import { openRobot } from '../../body/open-body.ts';
import { memberCredentials } from '../../mqtt/broker-access.ts';
import { monotonicClock } from '../../platform/clock.ts';
import { nodeCrypto } from '../../platform/crypto.ts';
import type { Log } from '../../platform/log.ts';
import { systemRandom } from '../../platform/random.ts';
import { realTimeline } from '../../platform/timeline.ts';
import { clockTimer } from '../../platform/timer.ts';
import { openRadio } from '../../radio/open-radio.ts';
import { MemberService } from '../../service/member-service.ts';
import { IDENTICAL_ID } from '../../settings/shared-id.ts';
import type { SwarmConfig } from '../../settings/swarm-config.ts';
import { loadStartKeys } from '../start-keys.ts';
import { openLedgerFile } from './member-slots.ts';

interface SlotSearchOptions {
  readonly config: SwarmConfig;
  readonly log: Log;
  /** The version of Roost. */
  readonly version: string;
}

interface SlotSearch {
  /** The slot, or null if the search was stopped first. */
  readonly slot: Promise<MemberIndex | null>;
  /** The robot had no slot before. */
  readonly isNew: boolean;
  stop(): void;
}

/** Rejects like startMember. The caller must hold the identity `robot` of the state folder. */
export async function acquireSlot({
  config,
  log,
  version,
}: SlotSearchOptions): Promise<SlotSearch> {
  const { roster, timing, swarm, zone } = config;
  const random = systemRandom();
  const { ledger, store } = openRobotLedger(config, random, log);
  if (ledger.settled) {
    await store.close();
    return { slot: Promise.resolve(ledger.place), isNew: false, stop: () => {} };
  }
  const clock = monotonicClock();
  const credentials = memberCredentials(config, IDENTICAL_ID);
  const { ring } = loadStartKeys(config, IDENTICAL_ID);
  const codec = new FrameCodec({ crypto: nodeCrypto, ring, swarm, zone, roster });
  const timeline = realTimeline(clock);
  const service = new MemberService({
    role: 'robot',
    id: IDENTICAL_ID,
    version,
    log,
    clock,
    describe: () => ({ phase: 'waiting for a slot' }),
  });
  const ended = Promise.withResolvers<MemberIndex | null>();
  let slots: SlotDriver | null = null;
  const { radio } = openRadio({
    config,
    id: IDENTICAL_ID,
    credentials,
    timeline,
    onNotice: (text) => log.warn(`radio: ${text}`),
    onUnsent: () => {},
    listener: {
      onFrame(bytes) {
        const frame = codec.open(bytes);
        if (typeof frame !== 'string' && frame.message.kind === 'seat') slots?.take(frame.message);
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
  log.info(`requesting one of the ${roster.robots.length} robot slots in swarm ${swarm}`);
  slots = new SlotDriver(
    { roster, timing, guard: null },
    ledger,
    {
      codec,
      clock,
      random,
      crypto: nodeCrypto,
      store: service.watchStore(store),
      makeTimer: (fire) => service.watchTimer(clockTimer(clock, fire)),
      send: (frame) => radio.send(frame),
    },
    {
      onSettled(slot) {
        log.info(`acquired a slot: this robot is now ${memberId(roster, slot)}`);
        ended.resolve(slot);
      },
      onWaits: (isFull) => log.warn(isFull ? fullText(config) : fewText(config)),
    },
  );
  slots.start();
  service.running();
  const close = async (): Promise<void> => {
    slots?.close();
    await Promise.all([store.close(), body.close(), radio.close()]);
    timeline.close();
    service.close();
  };
  const slot = ended.promise.then(async (found) => {
    await close();
    return found;
  });
  return { slot, isNew: true, stop: () => ended.resolve(null) };
}

/** The slot is not known yet, but all robots have the same board, so any index works. */
async function openAnyBody(config: SwarmConfig, clock: Clock, log: Log): Promise<Body> {
  let open: Body | null = null;
  const clear = (): void => {
    if (open && open.report().place === 'docked') open.command({ do: 'leave' });
  };
  const onNotice = (text: string) => log.warn(`board: ${text}`);
  open = await openRobot({ config, self: 0, clock, onNotice }, clear);
  clear();
  return open;
}

export function fullText({ roster }: SwarmConfig): string {
  return (
    `all ${roster.robots.length} robot slots are taken, so this robot cannot join or charge; ` +
    'remove it, or give the swarm more slots and new state (docs/reference/large-sites.md)'
  );
}

function fewText({ roster }: SwarmConfig): string {
  const half = Math.floor(roster.robots.length / 2) + 1;
  return (
    `still waiting for a slot: the first start requires at least ${half} robots and more than half of the ` +
    'pad controllers to be running'
  );
}

/**
 * Gives up the slot because another robot uses it with a copy of this disk. The next start acquires
 * a new one.
 */
export async function giveUpSlot(config: SwarmConfig, log: Log): Promise<void> {
  const random = systemRandom();
  const { ledger, store } = openRobotLedger(config, random, log);
  const saved = store.save(encodeSlotLedger(nodeCrypto, withNewDisk(ledger, random.uint32() || 1)));
  await Promise.all([saved, store.close()]);
}

function openRobotLedger({ state }: SwarmConfig, random: Random, log: Log) {
  return openLedgerFile({ folder: state, id: IDENTICAL_ID, isRobot: true, random, log });
}
