/** Frames that the monitor overhears: opened with the key of the swarm, also with the one that comes after it. */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { loadSwarm } from '../../../firmware/config/load.ts';
import { nodeCrypto } from '../../../firmware/platform/crypto.ts';
import { loadKeyFile, writeNewKey } from '../../../firmware/settings/key.ts';
import { formatKeyFile } from '../../../firmware/settings/key-text.ts';
import { frameDecoder } from '../../../monitor/host/frame-decoder.ts';
import type { FrameDecoder } from '../../../monitor/server/ports.ts';
import type { Message } from '../../../src/protocol/index.ts';
import { FrameCodec } from '../../../src/wire/frame.ts';
import { switchedTo, withKey } from '../../../src/wire/keyring.ts';
import { scratchFolder } from '../../support/scratch.ts';

const folder = scratchFolder();
const URL = 'mqtt://127.0.0.1:1883';

function swarm(telemetry = URL, radio = `{ mqtt: "${URL}" }`) {
  const file = join(folder, 'swarm.yaml');
  const lines = [
    ...['swarm: orchard', 'zone: east', 'key: { file: ./swarm.key }', `radio: ${radio}`],
    ...[`telemetry: { mqtt: "${telemetry}" }`, 'timing: lan'],
    'robots: [{ id: r1, rank: 1, board: virtual }, { id: r2, rank: 2, board: virtual }]',
    'pads: [{ id: p1, board: virtual, guard: controller }]',
  ];
  writeFileSync(file, `${lines.join('\n')}\n`);
  return loadSwarm(file);
}

function frame(source: number, message: Message): Uint8Array {
  const config = swarm();
  const { ring } = loadKeyFile(config);
  const { swarm: name, zone, roster } = config;
  const codec = new FrameCodec({ crypto: nodeCrypto, ring, swarm: name, zone, roster });
  return codec.seal({ source, boot: 1, sequence: 1 }, message)!;
}

const fence = { epoch: 3, counter: 5 };
const admit: Message = { kind: 'admit', pad: 0, robot: 1, fence, attempt: 1, leaseMs: 3000 };

writeNewKey(join(folder, 'swarm.key'));

describe('the frame decoder on the radio topic', () => {
  it('reports the sender, kind, recipient and pad of a frame', () => {
    const ear = frameDecoder(swarm(), () => 0) as FrameDecoder;
    expect(ear.topic).toBe('roost/orchard/radio/east');
    expect(ear.decode(frame(2, admit))).toEqual({ from: 'p1', kind: 'admit', to: 'r2', pad: 'p1' });
    const hold: Message = { kind: 'hold', pad: 0, fence, asking: [1] };
    expect(ear.decode(frame(0, hold))).toEqual({ from: 'r1', kind: 'hold', to: null, pad: 'p1' });
  });

  it('reads whichever link is on the telemetry broker, and reports copies from other brokers', () => {
    const other = '{ mqtt: "mqtt://127.0.0.2" }';
    const decoder = frameDecoder(swarm(URL, `[${other}, { mqtt: "mqtt://127.0.0.1" }]`), () => 0);
    const { decode } = decoder as FrameDecoder;
    const copies = [2, 2, 0, 2].map((source) => decode(frame(source, admit)));
    expect(copies).toMatchObject([{ from: 'p1' }, 'copy', { from: 'r1' }, 'copy']);
    const udp = swarm(URL, '{ udp: "%id.local:7440" }');
    expect(frameDecoder(udp, () => 0)).toBe('the members do not communicate over MQTT');
  });

  it('rejects frames that are not authentic', () => {
    const ear = frameDecoder(swarm(), () => 0) as FrameDecoder;
    const forged = frame(2, admit);
    forged[forged.length - 1]! ^= 1;
    expect(ear.decode(forged)).toBe(null);
    expect(ear.decode(new Uint8Array(0))).toBe(null);
    expect(ear.decode(new Uint8Array(10_000_000))).toBe(null);
  });

  it('loads the next key from the key file', () => {
    const config = swarm();
    let nowMs = 0;
    const ear = frameDecoder(config, () => nowMs) as FrameDecoder;
    const path = join(folder, 'swarm.key');
    const before = readFileSync(path);
    const given = loadKeyFile(config);
    const added = withKey(given.ring, {
      id: 2,
      key: new Uint8Array(32).fill(7),
      revoked: [],
      overlapMs: 60_000,
    });
    const ring = switchedTo(added, 2);
    writeFileSync(path, `${formatKeyFile({ ...given, ring })}\n`);
    const newer = frame(2, admit);
    expect(ear.decode(newer)).toBe(null);
    // Not at each frame: whoever may publish could keep the disk busy.
    nowMs = 10_000;
    expect(ear.decode(newer)).toBe(null);
    expect(ear.decode(newer)).toMatchObject({ kind: 'admit' });
    writeFileSync(path, before);
  });

  it('reports why it is unavailable', () => {
    expect(frameDecoder(swarm('mqtt://elsewhere:1883'), () => 0)).toMatchInlineSnapshot(
      `"the members communicate through a different broker than the telemetry broker"`,
    );
    const config = swarm();
    const path = join(folder, 'swarm.key');
    const key = readFileSync(path);
    writeFileSync(path, 'short');
    expect(
      String(frameDecoder(config, () => 0)).replaceAll(folder, '<folder>'),
    ).toMatchInlineSnapshot(
      `"cannot read the key: <folder>/swarm.key: not a valid key (5 bytes, expected 64 hex digits); copy the file from another member again, or for a new swarm delete it and run: roost keygen <folder>/swarm.key"`,
    );
    writeFileSync(path, key);
  });
});
