/** What the members of a release put on the air for each message, as lines: `name: hex`. */

import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { nodeCrypto } from '../../firmware/platform/crypto.ts';
import type { FrameCodec, FrameCodecOptions } from '../../src/wire/frame.ts';
import { KEY, kekOf, MESSAGES, ROSTER } from './messages.ts';

export const OPTIONS: FrameCodecOptions = {
  ...{ crypto: nodeCrypto, swarmKey: KEY, keyId: 1, swarm: 'orchard', zone: 'main' },
  ...{ roster: ROSTER, kekOf },
};

export async function framesOf(checkout: string): Promise<string> {
  const module = await import(pathToFileURL(join(checkout, 'src/wire/frame.ts')).href);
  const codec: FrameCodec = new module.FrameCodec(OPTIONS);
  const lines = Object.entries(MESSAGES).map(([name, [header, message]]) => {
    const frame = codec.seal(header, message);
    if (!frame) throw new Error(`${name}: the release cannot say it`);
    return `${name}: ${Buffer.from(frame).toString('hex')}\n`;
  });
  return lines.join('');
}
