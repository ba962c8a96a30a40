/** Generates the README of a broker's folder, and the matching lines for the swarm file. */

import { dirname, relative } from 'node:path';
import { parseBrokerUrl } from '../../../firmware/config/choices.ts';
import { readZones } from '../../../firmware/config/index.ts';
import { quoted } from '../../../firmware/index.ts';
import { type BrokerAddress, isSecure } from '../../../firmware/mqtt/index.ts';
import { radioBrokerUrls } from '../../../firmware/radio/index.ts';
import { flowText } from '../../swarm-file/yaml-text.ts';
import { secureBrokerUrl } from '../hub-settings.ts';
import type { SetUpOptions } from './broker-certificates.ts';

type ReadmeOptions = Pick<SetUpOptions, 'config' | 'folder' | 'hosts' | 'port'>;

/** The lines of the swarm file that connect its members to this broker. */
export function swarmFileLines(options: ReadmeOptions): string[] {
  const { config, folder, hosts, port } = options;
  const url = JSON.stringify(secureBrokerUrl(hosts[0]!, port));
  const { telemetry, broker } = config;
  const gateway = telemetry?.gateway ?? null;
  const more = gateway === null ? '' : `, gateway: ${gateway}`;
  const { homeAssistant, vda5050, vda5050SerialNumber } = telemetry ?? {};
  const feeds = [
    ...(homeAssistant ? [', homeAssistant: true'] : []),
    ...(vda5050 ? [`, vda5050: "${vda5050}"`] : []),
    ...(vda5050SerialNumber ? [`, vda5050SerialNumber: "${vda5050SerialNumber}"`] : []),
  ].join('');
  return [
    ...radioLines(options),
    ...(telemetry === null ? [] : [`telemetry: { mqtt: ${url}${more}${feeds} }`]),
    brokerLine(dirname(config.file), folder, broker.user ?? '%id'),
  ];
}

/** Links without a broker stay as the file has them. */
function radioLines(options: ReadmeOptions): string[] {
  const { file, zone, links } = options.config;
  const entries = secureRadioUrls(options).map((mqtt) => flowText({ mqtt }));
  if (entries.length === 0) return [];
  if (links.length === 1) return [`radio: ${entries[0]}`];
  const written = readZones(file).zones.find(({ value }) => value.zone === zone)!.value.radio;
  const lines = links.map(({ mqtt }, index) =>
    mqtt === undefined ? flowText((written as unknown[])[index]) : entries.shift()!,
  );
  return ['radio:', ...lines.map((line) => `  - ${line}`)];
}

/** The first MQTT link gets this broker. The others keep their hosts, and also use TLS. */
function secureRadioUrls({ config, hosts, port }: ReadmeOptions): string[] {
  const urls: string[] = [];
  for (const url of radioBrokerUrls(config.links)) {
    const address = parseBrokerUrl(url) as BrokerAddress;
    const host = urls.length === 0 ? hosts[0]! : address.host;
    let free = urls.length > 0 && isSecure(address) ? address.port : port;
    while (urls.includes(secureBrokerUrl(host, free))) free += 1;
    urls.push(secureBrokerUrl(host, free));
  }
  return urls;
}

/** What the user must know if the swarm has more brokers than this one. */
export function otherBrokerNotes(options: ReadmeOptions): string[] {
  const others = secureRadioUrls(options).slice(1);
  const nodes = options.config.telemetry?.urls.length ?? 0;
  return [
    ...others.map(
      (url) =>
        `members use the same users and certificate authority at ${url}; install a copy of this directory ` +
        'on that broker, and set its port in the listener line of mosquitto.conf',
    ),
    ...(nodes > 1
      ? [
          'telemetry.mqtt must list the nodes of one cluster, and separate Mosquitto brokers do not share messages',
        ]
      : []),
  ];
}

/** `from` is the folder of the swarm file. */
export function brokerLine(from: string, folder: string, user = '%id'): string {
  const near = relative(from, folder);
  const at = near === '' ? '.' : near.startsWith('..') || near.startsWith('/') ? near : `./${near}`;
  const [password, ca] = [`${at}/passwords/%id.password`, `${at}/ca.crt`].map((path) =>
    JSON.stringify(path),
  );
  return `broker: { user: ${JSON.stringify(user)}, passwordFile: ${password}, caFile: ${ca} }`;
}

/**
 * When started by root, Mosquitto switches to the user `mosquitto`, which cannot read this folder.
 */
function asRoot(here: string): string {
  return `
   When root starts Mosquitto, it switches to another user that cannot read this directory. As root, run:

     (cat ${here}/mosquitto.conf; echo user root) >/tmp/try.conf && mosquitto -c /tmp/try.conf
`;
}

export function readmeText(options: ReadmeOptions): string {
  const { folder, hosts, config } = options;
  const here = quoted(folder);
  return `This directory configures Mosquitto 2 for the swarm ${config.swarm}, with TLS, a user for each member,
and an access list. For details, see docs/reference/without-hub.md in the Roost manual.

1. To try the broker on this machine, run this command as the owner of this directory:

     mosquitto -c ${here}/mosquitto.conf
${process.getuid?.() === 0 ? asRoot(here) : ''}
2. To install it as a service on ${hosts[0]} (Debian or Raspberry Pi OS), copy this directory to that
   machine and run these commands in it:

     sudo apt install mosquitto
     sudo install -d -o mosquitto -g mosquitto -m 0750 /etc/mosquitto/roost
     sudo install -o mosquitto -g mosquitto -m 0600 ca.crt server.crt server.key roost.passwd roost.acl /etc/mosquitto/roost
     sed -e 's|${folder}/data/|/var/lib/mosquitto/|' -e 's|${folder}/|/etc/mosquitto/roost/|' mosquitto.conf |
       sudo tee /etc/mosquitto/mosquitto.conf
     sudo systemctl restart mosquitto

   This replaces Mosquitto's default configuration. Check the result with: sudo systemctl status mosquitto

3. Make sure that every member's swarm file contains these lines:

${swarmFileLines(options)
  .map((line) => `     ${line}`)
  .join('\n')}

4. Copy two files to each member, at the paths in the broker line above (roost flash does this for you):

     ca.crt                      the CA certificate, which is the same for all members
     passwords/ID.password       only that member's password, with mode 0600

   Then test the connection on that machine:  roost doctor --as ID

5. Store ca.key in a safe place, preferably not on the broker. Anyone who has it can impersonate the broker,
   and you need it only to renew server.crt. You can also move the password files there once the members
   have their copies.

Add a robot
  Add it to the swarm file, and repeat roost init -c ... --mosquitto ...
  Install roost.passwd and roost.acl as in step 2, and run: sudo systemctl reload mosquitto

Remove a robot
  Run mosquitto_passwd -D roost.passwd ID, delete its section from roost.acl, and delete passwords/ID.password.
  Install both files and reload Mosquitto. To delete its retained messages, run: roost clean

Change a password
  Run mosquitto_passwd -D roost.passwd ID, and delete passwords/ID.password.
  Then continue as for a new robot, and copy the new password file to the member.

Renew the certificate
  Delete server.crt and server.key, and repeat roost init -c ... --mosquitto ...
  Install both files as in step 2, and run: sudo systemctl reload mosquitto
`;
}
