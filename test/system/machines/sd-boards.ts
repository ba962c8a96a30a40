/** Boards with a boot partition that `roost flash --sd` has written: Debian with what Raspberry Pi OS adds to it. */

import { chmodSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { newKeyText, writeNewSecret } from '../../../firmware/settings/key.ts';
import { sha256 } from '../../../firmware/update/release.ts';
import { etcFilesOf } from '../../../tools/flash/etc/etc-files.ts';
import { readCard } from '../../../tools/flash/sd/card.ts';
import type { CardPackage } from '../../../tools/flash/sd/card-request.ts';
import { planCard } from '../../../tools/flash/sd/plan.ts';
import { wifiOf } from '../../../tools/flash/sd/settings.ts';
import { writeCard } from '../../../tools/flash/sd/write-card.ts';
import { etcTar } from '../../../tools/shell/tar-stream.ts';
import { type CardKind, fakeCard, SSH_KEY } from '../../tools/flash/sd/fake-card.ts';
import { realRelease } from './release.ts';

export const WIFI = wifiOf('the "barn"', 'correct horse', 'DE');

/** Of this machine's kind, as the containers are. */
export async function realPackage(): Promise<CardPackage> {
  const { tree, deb } = await realRelease();
  const content = readFileSync(deb);
  return { content, sha256: sha256(content), release: tree.id };
}

/** Two robots and a pad that hear each other over a broker. Returns the path of the swarm file. */
export function writeSwarm(folder: string, url: string): string {
  mkdirSync(folder, { recursive: true });
  const file = join(folder, 'swarm.yaml');
  const virtual = 'board: virtual';
  writeFileSync(
    file,
    `swarm: cards-${process.pid}\nzone: main\nkey: { file: ./swarm.key }\nradio: { mqtt: "${url}" }\n` +
      `robots: [{ id: r1, ${virtual} }, { id: r3, ${virtual} }]\npads: [{ id: p1, ${virtual} }]\nstate: ./state\n`,
  );
  writeNewSecret(join(folder, 'swarm.key'), newKeyText());
  return file;
}

export interface Flashed {
  /** The boot partition: a folder that the container has at /boot/firmware. */
  readonly folder: string;
  /** What only the member may know, as it is in its key file. */
  readonly key: string;
  readonly cmdline: string;
}

/** A card in `folder` for r3. */
export async function flashCard(
  folder: string,
  kind: CardKind,
  swarm: string,
  deb: CardPackage,
): Promise<Flashed> {
  fakeCard(folder, kind);
  const card = readCard(folder, 'auto');
  const { files, needs } = etcFilesOf({ config: swarm, set: [], id: 'r3' });
  const key = files
    .find(({ path }) => path === 'swarm.key')!
    .content.toString()
    .trim();
  const settings = {
    host: 'r3',
    user: 'roost-admin',
    sshKeys: [SSH_KEY],
    wifi: WIFI,
    timeZone: 'UTC',
  };
  const request = { id: 'r3', settings, package: deb, etcTar: etcTar(files), waitMs: 60_000 };
  const plan = planCard(card, { ...request, needs, job: 'roost-r3-5eed5eed' }, false);
  await writeCard(card, plan, { onBytes: () => {}, signal: new AbortController().signal });
  // FAT has no modes; Linux shows all its files as programs.
  for (const path of ['.', ...readdirSync(folder, { recursive: true, encoding: 'utf8' })])
    chmodSync(join(folder, path), 0o755);
  return { folder, key, cmdline: readCard(folder, 'auto').cmdline };
}
