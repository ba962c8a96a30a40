/** Finds the secrets on a machine, so that they can be removed from its logs. They stay in memory. */

import { basename, dirname, resolve } from 'node:path';
import { decodeText } from '../../../firmware/config/index.ts';
import { SECRET_NAME } from '../../../src/runtime/credentials.ts';
import { isPlainArgument, type Redactor, unquoted } from '../../cli/redactor.ts';
import type { ReportSource } from './machine.ts';
import { readFiles } from './machine.ts';
import type { SettingsFilter } from './settings.ts';

/** Files with Wi-Fi passwords, or with variables of the services. */
const SYSTEM_FILES = [
  'etc/NetworkManager/system-connections/*',
  'run/NetworkManager/system-connections/*',
  'etc/wpa_supplicant/*.conf',
  'etc/netplan/*.yaml',
  'boot/firmware/network-config',
  'boot/firmware/user-data',
  'etc/systemd/system/roost-*.d/*.conf',
];

const LIST_SMALL_FILES = `find -H "$@" -maxdepth 3 \\( -name node_modules -o -name "*venv" -o -type d -name ".?*" ! -path "$1" \\) -prune \
-o ! -type d -size -33 -print0`;
const SECRET_FILE = /token|pass|secret|credential|psk|wi-?fi|\.(url|keys?|master|env|pem|pw)\b/i;
const SOURCE_CODE = /\.(pyc?|[mc]?[jt]s|sh|md|c|h|cpp|html|snap)$/;
/** The variables of member.env that hold no secret. */
export const PUBLIC_VARIABLE =
  /^ROOST_(ROLE|ID|PADS|MONITOR|STATE|CONFIG|CONFIGURATION|FIXED|FLASHED|TRACKED)=/;

/** Returns the swarm's secret files that this user cannot read. `settings` has seen the swarm file. */
export async function learnSecrets(
  redactor: Redactor,
  { run, root, swarmFile, state, env }: ReportSource,
  settings: SettingsFilter,
): Promise<string[]> {
  for (const [name, value = ''] of Object.entries(env)) {
    const isSecret = SECRET_NAME.test(name) && value.length > 5 && !isPlainArgument(value);
    if (isSecret || name === 'ROOST_BROKER_PASSWORD' || settings.keyVariables.has(name))
      redactor.add(value);
  }
  // The log comes from the installed service, and may reach back to its previous deployment.
  const deployed = ['etc/roost', 'opt/roost/previous/etc'].map((path) => resolve(root, path));
  const folders = [...new Set([...(swarmFile === null ? [] : [dirname(swarmFile)]), ...deployed])];
  const swarmFiles = await readFiles(
    run,
    deployed.map((at) => `${at}/swarm.yaml`),
  );
  for (const { content } of swarmFiles) if (content) settings.filter(decodeText(content));

  const named = [...settings.secretFiles].flatMap((path) => folders.map((at) => resolve(at, path)));
  const system = SYSTEM_FILES.map((path) => resolve(root, path));
  for (const { content } of await readFiles(run, [
    ...system,
    ...folders.map((at) => `${at}/member.env`),
  ])) {
    const text = content ? decodeText(content) : '';
    learnAssignments(redactor, text, (name) => SECRET_NAME.test(name));
    named.push(...(text.match(/(?<=--tokens[ =])\/[^\s"']+/g) ?? []));
  }

  const nearby = (await run(LIST_SMALL_FILES, [...folders, state, resolve(root, 'var/lib/roost')]))
    .split('\0')
    .filter((path) => SECRET_FILE.test(basename(path)) && !SOURCE_CODE.test(path));
  const required = await readFiles(run, named);
  for (const { path, content } of [...required, ...(await readFiles(run, [...new Set(nearby)]))])
    if (content) learnSecretFile(redactor, basename(path), content);
  return [...swarmFiles, ...required].flatMap(({ path, content }) => (content ? [] : path));
}

function learnSecretFile(redactor: Redactor, name: string, content: Buffer): void {
  if (content.length === 32) redactor.addBytes(content);
  const text = decodeText(content).trim();
  if (!text.includes('\n')) redactor.add(text);
  if (/^roost-(key|master)-/.test(text)) {
    for (const [key] of text.matchAll(/[\w-]{43,}/g)) redactor.add(key);
  } else if (/\.env\b/.test(name)) {
    learnAssignments(
      redactor,
      text,
      (variable, value) =>
        SECRET_NAME.test(variable) || (value.length > 7 && !PUBLIC_VARIABLE.test(`${variable}=`)),
    );
  } else {
    const lines = text.split('\n').filter((line) => !line.startsWith('# '));
    for (const line of lines) if (line.length > 7) redactor.add(line);
    redactor.addWords(lines.join('\n'));
  }
}

/** An unquoted value extends to the end of its line, as a Wi-Fi password with spaces does. */
function learnAssignments(
  redactor: Redactor,
  text: string,
  isSecret: (name: string, value: string) => boolean,
): void {
  redactor.learn(text.replace(/^\s*(#.*|.*[=:] *(true|false|\d))$/gm, ''));
  for (const [, name = '', value = ''] of text.matchAll(
    /^[ \t]*(?:export )?([\w.-]+) *[=:](.+)$/gm,
  ))
    if (isSecret(name, value) && !/^ *(true|false|\d)$/.test(value) && !isPlainArgument(value))
      redactor.add(unquoted(value));
}
