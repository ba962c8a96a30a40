/** Generates the README of a broker's folder, and the matching lines for the swarm file. */

import { dirname, relative } from 'node:path';
import { parseBrokerUrl } from '../../../firmware/config/choices.ts';
import { readZones, type SwarmConfig } from '../../../firmware/config/index.ts';
import { quoted } from '../../../firmware/index.ts';
import { type BrokerAddress, isSecure } from '../../../firmware/mqtt/index.ts';
import { radioBrokerUrls } from '../../../firmware/radio/index.ts';
import { flowText } from '../../members/append-entry.ts';

interface ReadmeOptions {
  readonly config: SwarmConfig;
  readonly folder: string;
  readonly hosts: readonly string[];
  readonly port: number;
}

/** The lines of the swarm file that connect its members to this broker. */
export function swarmFileLines(options: ReadmeOptions): string[] {
  const { config, folder, hosts, port } = options;
  const url = JSON.stringify(brokerUrl(hosts[0]!, port));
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
    while (urls.includes(brokerUrl(host, free))) free += 1;
    urls.push(brokerUrl(host, free));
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
        `members use the same users and certificate authority at ${url}: install a copy of this folder ` +
        'there, with that port in the listener line of its mosquitto.conf',
    ),
    ...(nodes > 1
      ? [
          'telemetry.mqtt lists the nodes of one cluster, but separate Mosquitto brokers share no messages',
        ]
      : []),
  ];
}

/** `from` is the folder of the swarm file. */
export function brokerLine(from: string, folder: string, user = '%id'): string {
  const near = relative(from, folder);
  const at = near === '' ? '.' : near.startsWith('..') || near.startsWith('/') ? near : `./${near}`;
  const values = [
    ['user', user],
    ['passwordFile', `${at}/passwords/%id.password`],
    ['caFile', `${at}/ca.crt`],
  ];
  return `broker: { ${values.map(([key, value]) => `${key}: ${JSON.stringify(value)}`).join(', ')} }`;
}

function brokerUrl(host: string, port: number): string {
  return `mqtts://${host.includes(':') ? `[${host}]` : host}:${port}`;
}

function isRoot(): boolean {
  return process.getuid?.() === 0;
}

/**
 * When started by root, Mosquitto switches to the user `mosquitto`, which cannot read this folder.
 */
function asRoot(here: string): string {
  return `
   You are root, as whom Mosquitto does not stay unless it is told to:

     (cat ${here}/mosquitto.conf; echo user root) >/tmp/try.conf && mosquitto -c /tmp/try.conf
`;
}

export function readmeText(options: ReadmeOptions): string {
  const { folder, hosts, config } = options;
  const here = quoted(folder);
  return `A broker for the swarm ${config.swarm}: Mosquitto 2 with TLS, a user for each member, and access rights.
More of it: docs/run/broker.md of Roost.

1. Try it on this machine, as the user who owns this folder:

     mosquitto -c ${here}/mosquitto.conf
${isRoot() ? asRoot(here) : ''}
2. Or install it on the machine ${hosts[0]}, as a service of Debian or Raspberry Pi OS. There, in this folder:

     sudo apt install mosquitto
     sudo install -d -o mosquitto -g mosquitto -m 0750 /etc/mosquitto/roost
     sudo install -o mosquitto -g mosquitto -m 0600 ca.crt server.crt server.key roost.passwd roost.acl /etc/mosquitto/roost
     sed -e 's|${folder}/data/|/var/lib/mosquitto/|' -e 's|${folder}/|/etc/mosquitto/roost/|' mosquitto.conf |
       sudo tee /etc/mosquitto/mosquitto.conf
     sudo systemctl restart mosquitto

   This replaces the configuration that Mosquitto came with. Afterwards look at: sudo systemctl status mosquitto

3. The swarm file of every member has these lines:

${swarmFileLines(options)
  .map((line) => `     ${line}`)
  .join('\n')}

4. Give each member, beside its swarm file and at the paths named there, two files:

     ca.crt                      whom it trusts; the same for all
     passwords/ID.password       its own, and no other's; mode 0600

   Then, on that machine:  roost doctor --as ID

5. Keep ca.key where nobody else gets at it, best not on the broker: whoever has it can pretend to be the broker. It
   is needed again for a new server.crt. The passwords that members have copies of may be kept there as well.

A robot more:      add it to the swarm file, type roost init -c ... --mosquitto ... again, copy roost.passwd and
                   roost.acl as above, and: sudo systemctl reload mosquitto
A robot less:      mosquitto_passwd -D roost.passwd ID, take its section out of roost.acl, remove
                   passwords/ID.password, copy both as above, reload; what it left at the broker: roost clean
A password anew:   mosquitto_passwd -D roost.passwd ID, remove passwords/ID.password, and as for a robot more
A new certificate: remove server.crt and server.key, type roost init -c ... --mosquitto ... again, copy both as
                   above, and: sudo systemctl reload mosquitto
`;
}
