/**
 * Writes the folder with everything that Mosquitto needs for a swarm. Nothing is overwritten: a
 * second run adds what is missing, such as the users of new robots, and reports what is out of
 * date.
 */

import { appendFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { shownPath, writeNewSecret } from '../../../firmware/config/index.ts';
import { writeAtomically } from '../../../firmware/store/index.ts';
import { withSections } from './acl.ts';
import { ensureCertificates, type SetUpOptions } from './broker-certificates.ts';
import { configurationText, excludesRemoteMembers } from './configuration.ts';
import { newPassword, passwordLine, usersIn } from './passwords.ts';
import { readmeText } from './readme.ts';
import { type BrokerUser, brokerUsers } from './users.ts';

interface SetUpReport {
  /** The paths of new and extended files. */
  readonly written: readonly string[];
  /** Names of the users that were added. */
  readonly users: readonly string[];
  /** Messages for the operator. */
  readonly notes: readonly string[];
}

/** Throws ConfigError, ExitError, and the system's errors. */
export function setUpMosquitto(options: SetUpOptions): SetUpReport {
  const { zones, folder, port, hosts } = options;
  const users = brokerUsers(zones);
  const written: string[] = [];
  const notes: string[] = [];
  mkdirSync(folder, { recursive: true });
  for (const name of ['passwords', 'data']) {
    mkdirSync(join(folder, name), { recursive: true, mode: 0o700 });
  }
  const certificates = ensureCertificates(options);
  written.push(...certificates.written);
  notes.push(...certificates.notes);
  const add = (name: string, text: () => string): void => {
    const path = join(folder, name);
    if (existsSync(path)) return;
    writeFileSync(path, text(), { flag: 'wx' });
    written.push(path);
  };
  add('mosquitto.conf', () => configurationText({ folder, port, hosts }));
  add('README.txt', () => readmeText(options));
  const configuration = join(folder, 'mosquitto.conf');
  if (excludesRemoteMembers(readFileSync(configuration, 'utf8'), hosts))
    notes.push(alone(configuration, hosts));
  const passwords = addPasswords(folder, users);
  const sections = addSections(folder, users);
  written.push(...passwords.written, ...sections.written);
  notes.push(...passwords.notes, ...sections.notes);
  return { written, notes, users: passwords.added };
}

interface Part {
  readonly written: readonly string[];
  readonly notes: readonly string[];
}

/** Each user's password file is the source of truth. Mosquitto's file is derived from them. */
function addPasswords(
  folder: string,
  users: readonly BrokerUser[],
): Part & { added: readonly string[] } {
  const path = join(folder, 'roost.passwd');
  if (!existsSync(path)) writeNewSecret(path, '');
  const text = readFileSync(path, 'utf8');
  const known = usersIn(text);
  const written: string[] = [];
  const notes: string[] = [];
  const lines: string[] = [];
  const added: string[] = [];
  for (const { id, name } of users) {
    const own = join(folder, 'passwords', `${id}.password`);
    if (known.includes(name)) {
      if (!existsSync(own)) notes.push(lostPassword(path, own, name));
      continue;
    }
    if (!existsSync(own)) {
      writeNewSecret(own, `${newPassword()}\n`);
      written.push(own);
    }
    lines.push(passwordLine(name, readFileSync(own, 'utf8').trimEnd()));
    added.push(name);
  }
  if (lines.length > 0) {
    const gap = text === '' || text.endsWith('\n') ? '' : '\n';
    appendFileSync(path, `${gap}${lines.join('\n')}\n`);
    written.push(path);
  }
  const names = users.map(({ name }) => name);
  const others = known.filter((name) => !names.includes(name));
  if (others.length > 0) notes.push(unknownUsersNote(path, others));
  return { written, notes, added };
}

function alone(path: string, hosts: readonly string[]): string {
  return (
    `${shownPath(path)} accepts only local connections, but members connect to ${hosts[0]}; remove the address from its ` +
    'listener line'
  );
}

function lostPassword(path: string, own: string, name: string): string {
  return (
    `the password file for ${name} (${shownPath(own)}) was not found, which is fine if you moved it; if it is lost, run ` +
    `mosquitto_passwd -D ${shownPath(path)} ${name} and repeat this command to generate a new password`
  );
}

function unknownUsersNote(path: string, names: readonly string[]): string {
  return (
    `these broker users are not in the swarm file but can still connect: ${names.join(', ')}; to remove one, run: ` +
    `mosquitto_passwd -D ${shownPath(path)} NAME`
  );
}

function addSections(folder: string, users: readonly BrokerUser[]): Part {
  const path = join(folder, 'roost.acl');
  const present = existsSync(path) ? readFileSync(path, 'utf8') : null;
  const { text, added, differing } = withSections(present, users);
  const isNew = present === null || added.length > 0;
  // Mosquitto warns about an access list that other users can read, and will refuse it in future.
  if (isNew) writeAtomically(path, text, 0o600);
  const note =
    `the permissions of ${differing.join(', ')} in ${shownPath(path)} differ from what the swarm file requires; ` +
    'unless this is intentional, delete those sections and repeat this command';
  return { written: isNew ? [path] : [], notes: differing.length === 0 ? [] : [note] };
}
