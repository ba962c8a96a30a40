/** Fixtures for update tests: releases, boards and a lossy link. */

import { createHash, createPrivateKey, type KeyObject } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';
import { BoardInstallation } from '../../../firmware/update/installation.ts';
import type { Order, SignedText } from '../../../firmware/update/order.ts';
import { type Progress, readProgress } from '../../../firmware/update/progress.ts';
import { UpdateReceiver } from '../../../firmware/update/receiver.ts';
import { archOf, type Manifest } from '../../../firmware/update/release.ts';
import { newReleaseKeyText, publicKeyText } from '../../../firmware/update/signature.ts';
import { UpdateFolder } from '../../../firmware/update/update-folder.ts';
import {
  type LocalProgram,
  localProgram,
  orderOf,
  Sender,
} from '../../../tools/flash/ota/sender.ts';
import type { ReleaseTree } from '../../../tools/release/tree.ts';

export const KEY = createPrivateKey(newReleaseKeyText());
export const PUBLIC_KEY = publicKeyText(KEY);
const OWN_ARCH = archOf() as Manifest['arch'];

export function sha256(content: string | Uint8Array): string {
  return createHash('sha256').update(content).digest('hex');
}

/** Writes a release into a folder from contents by path. The manifest is added automatically. */
export function writeRelease(
  folder: string,
  files: Readonly<Record<string, string | Buffer>>,
  { version = '0.2.0', arch = OWN_ARCH }: { version?: string; arch?: Manifest['arch'] } = {},
): ReleaseTree {
  const manifest: Manifest = {
    ...{ schemaVersion: 1, name: 'roost', version, arch, node: '24.21.0', wire: 1 },
  };
  const all: Record<string, string | Buffer> = {
    ...files,
    'manifest.json': `${JSON.stringify(manifest)}\n`,
  };
  const paths = Object.keys(all).sort();
  for (const path of paths) {
    mkdirSync(join(folder, dirname(path)), { recursive: true });
    writeFileSync(join(folder, path), all[path]!);
  }
  const list = paths.map((path) => ({ sha256: sha256(all[path]!), path }));
  const sums = list.map((file) => `${file.sha256}  ${file.path}\n`).join('');
  writeFileSync(join(folder, 'SHA256SUMS'), sums);
  return { id: `${version}-${sha256(sums).slice(0, 12)}`, folder, manifest, files: list };
}

/** The root of a board on which a release runs already. */
export function writeBoard(root: string, files: Readonly<Record<string, string | Buffer>> = {}) {
  const opt = join(root, 'opt/roost');
  const { id } = writeRelease(join(opt, 'releases/new'), files, { version: '0.1.0' });
  mkdirSync(join(opt, 'current'), { recursive: true });
  return { id, opt };
}

/** A program from contents by path. Paths that end in `.sh` are executable. */
export function makeProgram(files: Readonly<Record<string, string | Buffer>>): LocalProgram {
  return localProgram(
    Object.entries(files).map(([path, content]) => {
      return { path, content: Buffer.from(content), isExecutable: path.endsWith('.sh') };
    }),
  );
}

/** Writes a program and its list into a configuration folder, as the guard would. */
export function writeProgram(etc: string, files: Readonly<Record<string, string | Buffer>>): void {
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(etc, path)), { recursive: true });
    writeFileSync(join(etc, path), content);
  }
  const { contents, ordered } = makeProgram(files);
  writeFileSync(join(etc, 'program.list'), contents.get(ordered.sums)!);
}

/** Writes a result file, as the guard would. */
export function writeGuardResult(root: string, order: string, phase: string, more = ''): void {
  const text = `order=${order}\nphase=${phase}\n${more}`;
  writeFileSync(join(root, 'opt/roost/update-result'), text);
}

interface MemberOf {
  /** The root folder of the member's board. */
  readonly root: string;
  readonly version?: string;
  readonly publicKey?: string;
  readonly nowMs?: () => number;
  readonly freeBytes?: number;
  /** The member's uid. */
  readonly user?: number;
}

/** A member whose messages are dropped until it is connected. */
export function makeMember({ root, version = '0.1.0', ...given }: MemberOf) {
  const warnings: string[] = [];
  const reports: Progress[] = [];
  const retained: Progress[] = [];
  let onWant = (_payload: Uint8Array): void => {};
  const folder = new UpdateFolder(join(root, 'var/lib/roost/update'));
  if (given.freeBytes !== undefined) folder.freeBytes = async () => given.freeBytes!;
  const updates = new UpdateReceiver({
    swarm: 'orchard',
    id: 'r1',
    version,
    publicKey: given.publicKey ?? PUBLIC_KEY,
    folder,
    board: new BoardInstallation({ ROOST_ROOT: root }, given.user),
    log: { info() {}, warn: (text) => warnings.push(text) },
    publish(topic, payload, retain) {
      const bytes = Buffer.from(payload);
      if (topic === 'want') onWant(bytes);
      else {
        reports.push(readProgress(bytes)!);
        if (retain) retained.push(readProgress(bytes)!);
      }
      return true;
    },
    wallMs: given.nowMs ?? Date.now,
    // No rate limit.
    download: { bytesPerSecond: 1e9 },
    tickMs: 5,
  });
  // Its timer would otherwise run during the worker's later files.
  onTestFinished(() => updates.close());
  return {
    ...{ updates, folder, warnings, told: reports, retained },
    last: () => reports.at(-1),
    connect(sender: Sender, pass: (payload: Uint8Array) => boolean = () => true) {
      onWant = (payload) => {
        if (pass(payload)) sender.handleWant(payload);
      };
    },
  };
}
export type TestMember = ReturnType<typeof makeMember>;

export interface OrderWish {
  readonly downgrade?: boolean;
  readonly nowMs?: number;
  readonly member?: string;
  readonly swarm?: string;
  readonly key?: KeyObject;
  readonly program?: LocalProgram;
}

let lastSerial = Date.now();

export function makeOrder(release: ReleaseTree, wish: OrderWish = {}): Promise<SignedText<Order>> {
  const { downgrade = false, member = 'r1', swarm = 'orchard', key = KEY } = wish;
  lastSerial += 1;
  const { nowMs = lastSerial, program } = wish;
  return orderOf(release, { swarm, member, downgrade, nowMs, program }, key);
}

/** `spoil` maps each chunk to the payloads that arrive: none, one or several. */
export function makeSender(
  release: ReleaseTree,
  order: SignedText<Order>,
  member: TestMember,
  spoil: (chunk: Buffer) => Uint8Array[] = (chunk) => [chunk],
  program?: LocalProgram,
): Sender {
  const sender = new Sender({
    ...{ release, program, order, key: KEY },
    publish(chunk) {
      for (const one of spoil(Buffer.from(chunk))) member.updates.onMessage('chunk', one);
      return true;
    },
  });
  member.connect(sender);
  return sender;
}
