/** Creates the keys, passwords and token of a swarm with a hub, in the owner's folder. */

import { existsSync, mkdirSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import {
  ADMINISTRATOR_ID,
  keyPath,
  membersOnBoard,
  type SwarmConfig,
  writeNewSecret,
} from '../../firmware/config/index.ts';
import { loadKeyFile } from '../../firmware/member/index.ts';
import { MONITOR_USER } from '../../firmware/mqtt/index.ts';
import {
  newReleaseKeyText,
  publicKeyText,
  RELEASE_KEY_FILE,
  readReleaseKey,
} from '../../firmware/update/index.ts';
import { BRIDGE_USER } from '../broker/bridge-routes.ts';
import { mainBroker, tokensPath, usesHub } from '../broker/hub-settings.ts';
import { renewCertificates } from '../broker/mosquitto/broker-certificates.ts';
import { LOOPBACK_HOSTS } from '../broker/mosquitto/configuration.ts';
import { newPassword } from '../broker/mosquitto/passwords.ts';
import { brokerUsers, SOFTWARE_USER } from '../broker/mosquitto/users.ts';
import { masterPathBeside, newMasterText } from '../keys/master.ts';
import { namedBoards } from '../swarm-file/swarm-file.ts';
import { newTokenLine } from './monitor-files.ts';

export function passwordPath({ broker }: SwarmConfig, id: string): string {
  return keyPath(broker.passwordFile!, id);
}

export function renewHubCertificates(config: SwarmConfig): ReturnType<typeof renewCertificates> {
  return renewCertificates({
    swarm: config.swarm,
    folder: dirname(config.broker.caFile!),
    hosts: [...new Set([mainBroker(config)!.host, ...LOOPBACK_HOSTS])],
    nowMs: Date.now(),
  });
}

/** Deletes the secrets that a hub's board has, so that they are created again. */
export function discardHubSecrets(config: SwarmConfig): void {
  const folder = dirname(config.broker.caFile!);
  const server = existsSync(join(folder, 'ca.key')) ? ['server.crt', 'server.key'] : [];
  const paths = [
    passwordPath(config, MONITOR_USER),
    ...(config.bridge ? [passwordPath(config, BRIDGE_USER)] : []),
    tokensPath(config),
    ...server.map((name) => join(folder, name)),
  ];
  for (const path of paths) rmSync(path, { force: true });
}

/** New files are deleted again unless they are kept, so a dry run or a refusal leaves nothing behind. */
export class NewSecrets implements Disposable {
  private created: string[] = [];

  /** Does nothing unless the swarm uses its hub, and this is the owner's folder. Throws ConfigError. */
  complete(zones: readonly SwarmConfig[]): void {
    const config = zones[0]!;
    if (!zones.every(usesHub) || loadKeyFile(config).member !== null) return;
    for (const { key } of zones)
      if ('file' in key)
        this.write(masterPathBeside(keyPath(key.file, ADMINISTRATOR_ID)), newMasterText);
    for (const { id } of brokerUsers(zones)) this.addPassword(config, id);
    // A member behind a gateway has no account, but its file marks it for a later lockout.
    for (const zone of zones)
      for (const id of namedBoards(zone, []).flatMap((one) => membersOnBoard(zone, one)))
        this.addPassword(zone, id);
    this.write(
      tokensPath(config),
      () =>
        newTokenLine('owner', 'command') +
        newTokenLine('viewer', 'read') +
        newTokenLine(SOFTWARE_USER, 'charging'),
    );
    if (existsSync(config.broker.caFile!)) return;
    const folder = dirname(config.broker.caFile!);
    this.makeFolder(folder);
    const names = ['ca.crt', 'ca.key', 'server.crt', 'server.key'];
    this.created.push(...names.map((name) => join(folder, name)).filter((one) => !existsSync(one)));
    renewHubCertificates(config);
  }

  addPassword(config: SwarmConfig, id: string): void {
    this.write(passwordPath(config, id), () => `${newPassword()}\n`);
  }

  /** Returns the public half of the release key in `folder`. */
  addReleaseKey(folder: string): string {
    const path = join(folder, RELEASE_KEY_FILE);
    this.write(path, newReleaseKeyText);
    return publicKeyText(readReleaseKey(path));
  }

  isNew(path: string): boolean {
    return this.created.includes(path);
  }

  /** Returns the new paths. A new folder stands for its contents. */
  keep(): string[] {
    const all = this.created;
    this.created = [];
    return all.filter((path) => !all.some((other) => path.startsWith(`${other}/`)));
  }

  [Symbol.dispose](): void {
    for (const path of this.created) rmSync(path, { recursive: true, force: true });
  }

  private write(path: string, text: () => string): void {
    if (existsSync(path)) return;
    this.makeFolder(dirname(path));
    writeNewSecret(path, text());
    this.created.push(path);
  }

  private makeFolder(path: string): void {
    const first = mkdirSync(path, { recursive: true, mode: 0o700 });
    if (first !== undefined) this.created.push(first);
  }
}
