/**
 * The doctor's check of a radio module: opens the module as the member would, and listens until a
 * frame is due. It never transmits, because peers would report a duplicate identity if the member
 * is running elsewhere.
 */

import { type SwarmConfig, serialLink } from '../../firmware/config/index.ts';
import { nodeCrypto, realTimeline } from '../../firmware/index.ts';
import { loadStartKeys } from '../../firmware/member/index.ts';
import { NO_CREDENTIALS } from '../../firmware/mqtt/index.ts';
import { longestSilenceMs, openRadio, portConflictOf } from '../../firmware/radio/index.ts';
import { formatSeconds, plural } from '../../src/common/format.ts';
import { memberCount, memberId } from '../../src/protocol/index.ts';
import { FrameCodec } from '../../src/wire/frame.ts';
import { modelRow } from './board/kernel.ts';
import { failed, ok, type Row, warn } from './row.ts';

/** The time allowed for configuring the module. */
const OPENING_MS = 5000;

/** What was received until the first frame from the swarm, or the timeout. */
interface ListenResult {
  /** Why the link is down. Null while it is up. */
  linkError: string | null;
  isUp: boolean;
  /** Id of the first member whose frame was authentic. */
  member: string | null;
  /** The number of frames that were damaged, or had another key or swarm. */
  rejectedFrames: number;
  /** The driver's warnings. */
  notices: string[];
}

const DEBUG_PLUG =
  'on a Raspberry Pi 5, /dev/serial0 is the debug connector; add dtparam=uart0=on to config.txt, and use /dev/ttyAMA0';

/** Tests override `root`. */
export function isDebugPlug(path: string, root = '/'): boolean {
  return path === '/dev/serial0' && /^Raspberry Pi 5\b/.test(modelRow(root)?.detail ?? '');
}

/** The maximum duration of `echoRow`. */
export function longestListeningMs({ timing }: SwarmConfig): number {
  return OPENING_MS + longestSilenceMs(timing);
}

/** Checks the serial radio of member `id`. Throws ConfigError if the member's key is unreadable. */
export async function echoRow(config: SwarmConfig, id: string): Promise<Row> {
  const links = config.links.filter(({ serial }) => serial !== undefined);
  return listeningRow(config, id, await listen({ ...config, links }, id));
}

export async function listeningRow(
  config: SwarmConfig,
  id: string,
  heard: ListenResult,
): Promise<Row> {
  const { path } = serialLink(config.links)!.serial;
  const noted = heard.notices.length === 0 ? '' : `; ${heard.notices.join('; ')}`;
  if (!heard.isUp) {
    const text = heard.linkError ?? 'the radio module is not responding';
    if (isDebugPlug(path)) return failed('radio', text, DEBUG_PLUG);
    return failed(
      'radio',
      text,
      'check the port, the wiring and the radio settings in the swarm file; if the member is running on this machine, stop it to free the port',
    );
  }
  if (heard.member !== null)
    return ok(
      'radio',
      `the module is responding, and received a frame from ${heard.member}${noted}`,
    );
  if (heard.rejectedFrames > 0) {
    return warn(
      'radio',
      `the module is responding and received ${plural(heard.rejectedFrames, 'frame')}, but none with this swarm's key${noted}`,
      'compare the key, zone and channel with the other members; the cause may be an old key, another swarm on this channel, or noise',
    );
  }
  const conflict = await portConflictOf(path.replaceAll('%id', id));
  if (conflict !== null)
    return warn('radio', 'the module is responding, but received no frames', conflict);
  return warn(
    'radio',
    `the module is responding, but received no frames in ${formatSeconds(longestListeningMs(config), 0)}${noted}`,
    'start another member; if one is running, compare the channel and data rate, and check the antenna',
  );
}

/** Opens frames with the keys of member `id`. Throws ConfigError. */
export function codecOf(config: SwarmConfig, id: string): FrameCodec {
  const { swarm, zone, roster } = config;
  const { ring } = loadStartKeys(config, id);
  return new FrameCodec({ crypto: nodeCrypto, ring, swarm, zone, roster });
}

function listen(config: SwarmConfig, id: string): Promise<ListenResult> {
  const { roster } = config;
  const codec = codecOf(config, id);
  const heard: ListenResult = {
    linkError: null,
    isUp: false,
    member: null,
    rejectedFrames: 0,
    notices: [],
  };
  const timeline = realTimeline();
  const done = Promise.withResolvers<void>();
  const { radio } = openRadio({
    config,
    id,
    credentials: NO_CREDENTIALS,
    timeline,
    onNotice: (text) => heard.notices.push(text),
    onUnsent: () => {},
    listener: {
      onFrame(bytes) {
        const frame = codec.open(bytes);
        if (typeof frame === 'string') heard.rejectedFrames += 1;
        else if (frame.source < memberCount(roster)) {
          heard.member ??= memberId(roster, frame.source);
          done.resolve();
        }
      },
      onDrop: () => {
        heard.rejectedFrames += 1;
      },
      onLink(up, reason) {
        heard.isUp = up;
        heard.linkError = up ? null : reason;
        // The link would retry forever, so report the first failure.
        if (!up) done.resolve();
      },
    },
  });
  timeline.at(timeline.nowMs + longestListeningMs(config), done.resolve);
  return done.promise.then(async () => {
    await radio.close();
    timeline.close();
    return heard;
  });
}
