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
  readonly written: string[];
  /** Names of the users that were added. */
  readonly users: string[];
  /** Messages for the operator. */
  readonly notes: string[];
}

/** Throws ConfigError, ExitError, and the system's errors. */
export function setUpMosquitto(options: SetUpOptions): SetUpReport {
  const { zones, folder, port, hosts } = options;
  const users = brokerUsers(zones);
  mkdirSync(folder, { recursive: true });
  for (const name of ['passwords', 'data']) {
    mkdirSync(join(folder, name), { recursive: true, mode: 0o700 });
  }
  const report: SetUpReport = { ...ensureCertificates(options), users: [] };
  const add = (name: string, text: () => string): void => {
    const path = join(folder, name);
    if (existsSync(path)) return;
    writeFileSync(path, text(), { flag: 'wx' });
    report.written.push(path);
  };
  add('mosquitto.conf', () => configurationText({ folder, port, hosts }));
  add('README.txt', () => readmeText(options));
  const configuration = join(folder, 'mosquitto.conf');
  if (excludesRemoteMembers(readFileSync(configuration, 'utf8'), hosts))
    report.notes.push(
      `${shownPath(configuration)} accepts only local connections, but members connect to ${hosts[0]}; remove the address from its ` +
        'listener line',
    );
  addPasswords(folder, users, report);
  addSections(folder, users, report);
  return report;
}

/** Each user's password file is the source of truth. Mosquitto's file is derived from them. */
function addPasswords(
  folder: string,
  users: readonly BrokerUser[],
  { written, notes, users: added }: SetUpReport,
): void {
  const path = join(folder, 'roost.passwd');
  if (!existsSync(path)) writeNewSecret(path, '');
  const text = readFileSync(path, 'utf8');
  const known = usersIn(text);
  const lines: string[] = [];
  for (const { id, name } of users) {
    const own = join(folder, 'passwords', `${id}.password`);
    if (known.includes(name)) {
      if (!existsSync(own))
        notes.push(
          `the password file for ${name} (${shownPath(own)}) was not found, which is fine if you moved it; if it is lost, run ` +
            `mosquitto_passwd -D ${shownPath(path)} ${name} and repeat this command to generate a new password`,
        );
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
  if (others.length > 0)
    notes.push(
      `these broker users are not in the swarm file but can still connect: ${others.join(', ')}; to remove one, run: ` +
        `mosquitto_passwd -D ${shownPath(path)} NAME`,
    );
}

function addSections(folder: string, users: readonly BrokerUser[], report: SetUpReport): void {
  const path = join(folder, 'roost.acl');
  const present = existsSync(path) ? readFileSync(path, 'utf8') : null;
  const { text, added, differing } = withSections(present, users);
  if (present === null || added.length > 0) {
    // Mosquitto warns about an access list that other users can read, and will refuse it in future.
    writeAtomically(path, text, 0o600);
    report.written.push(path);
  }
  if (differing.length > 0)
    report.notes.push(
      `the permissions of ${differing.join(', ')} in ${shownPath(path)} differ from what the swarm file requires; ` +
        'unless this is intentional, delete those sections and repeat this command',
    );
}
