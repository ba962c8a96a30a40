/** The doctor's test of a broker: whether it delivers this swarm's messages, and how fast. */

import { randomBytes } from 'node:crypto';
import { parseBrokerUrl } from '../../firmware/config/choices.ts';
import {
  type BrokerAddress,
  type BrokerCredentials,
  type ClientConnection,
  clientOpener,
  describeBrokerError,
  isSecure,
  newProbeTopic,
  publishPacket,
  readAuthority,
} from '../../firmware/mqtt/index.ts';
import { failed, ok, type Row, warn } from './row.ts';

/** For each step, so that a slow broker passes and an absent one fails quickly. */
const TIMEOUT_MS = 3000;
const ROUND_TRIPS = 9;
const REPEAT_MS = 50;
/** By then a broker has closed a connection that a second one replaces. */
const SECOND_MS = 100;

interface Failure {
  readonly problem: string;
  readonly fix: string;
}

type Trips = { readonly medianMs: number } | Failure;

/** The identity with which to log in: a member, the monitor, or a shared or anonymous user. */
export interface BrokerLogin {
  readonly swarm: string;
  /** Null if members have no separate users. */
  readonly id: string | null;
  readonly credentials: BrokerCredentials;
}

/** `use` is what the broker is for: radio, telemetry, or both. */
export async function brokerRow(
  use: string,
  url: string,
  login: BrokerLogin,
  slotMs: number,
): Promise<Row> {
  const address = parseBrokerUrl(url);
  if (typeof address === 'string') return failed(use, address, 'fix the URL in the swarm file');
  const ca = readAuthority(isSecure(address) ? login.credentials.caFile : null);
  const trips = typeof ca === 'string' ? failureOf(ca) : await measure(address, login, ca);
  if ('problem' in trips) return failed(use, trips.problem, trips.fix);
  const as = login.id === null ? '' : ` (as ${login.id})`;
  const detail = `${address.shown}${as}: round trip ${trips.medianMs.toFixed(1)} ms`;
  if (trips.medianMs > slotMs) {
    const hint = 'choose a slower timing profile, or increase timing.slotMs';
    return warn(use, `${detail}, longer than the ${slotMs} ms time slot`, hint);
  }
  return ok(use, detail);
}

/**
 * The brokers among `urls` that do not receive a message published at the first. Each must have
 * passed `brokerRow`.
 */
export async function brokersApart(urls: readonly string[], login: BrokerLogin): Promise<string[]> {
  const nonce = randomBytes(4).toString('hex');
  const topic = newProbeTopic(login.swarm, login.id);
  const apart = new Set(urls.slice(1));
  const done = Promise.withResolvers<void>();
  const timeout = setTimeout(done.resolve, TIMEOUT_MS);
  const connections = await Promise.all(
    urls.map(async (url, index) => {
      const address = parseBrokerUrl(url) as BrokerAddress;
      const ca = readAuthority(
        isSecure(address) ? login.credentials.caFile : null,
      ) as Buffer | null;
      const open = await clientOpener(address);
      const options = {
        clientId: `roost-doctor-${nonce}-${index}`,
        connectTimeout: TIMEOUT_MS,
        onProgress: () => timeout.refresh(),
      };
      const connection = open(options, { ...login.credentials, ca });
      const { client } = connection;
      client.on('error', () => {});
      client.stream.on('error', () => {});
      client.on('connect', () => client.subscribe(topic, { qos: 0 }, () => {}));
      client.on('message', () => {
        if (apart.delete(url) && apart.size === 0) done.resolve();
      });
      return connection;
    }),
  );
  // The message is repeated, because a subscription takes a moment to reach the other nodes.
  const { client } = connections[0]!;
  const packet = publishPacket(Buffer.from(topic), Buffer.from('doctor'), false);
  const repeat = setInterval(() => client.connected && client.stream.write(packet), REPEAT_MS);
  await done.promise;
  clearInterval(repeat);
  clearTimeout(timeout);
  for (const connection of connections) {
    connection.client.end();
    connection.reset();
  }
  return [...apart];
}

/** Connects, subscribes to a private topic, and sends itself a few messages. */
async function measure(
  address: BrokerAddress,
  login: BrokerLogin,
  ca: Buffer | null,
): Promise<Trips> {
  const { credentials } = login;
  const nonce = randomBytes(4).toString('hex');
  const options = {
    clientId: `roost-doctor-${nonce}`,
    connectTimeout: 2 * TIMEOUT_MS, // The timeout below fires first.
  };
  const open = await clientOpener(address);
  const connection = open(
    { ...options, onProgress: () => timer?.refresh() },
    { ...credentials, ca },
  );
  const topic = newProbeTopic(login.swarm, login.id);
  let timer: NodeJS.Timeout | undefined;
  // What to report if the test times out at this stage.
  let stage: Failure = {
    problem: 'did not respond',
    fix: 'check the network connection, and that this address is an MQTT broker',
  };
  const late = new Promise<Trips>((resolve) => {
    timer = setTimeout(() => {
      const problem = `${address.shown} ${stage.problem} within ${TIMEOUT_MS / 1000} s`;
      resolve({ problem, fix: stage.fix });
    }, TIMEOUT_MS);
  });
  const noteStage = (next: Failure) => {
    stage = next;
    timer?.refresh();
  };
  const talk = { address, topic, caFile: credentials.caFile };
  let trips = await Promise.race([late, converse(connection, talk, noteStage)]);
  clearTimeout(timer);
  if ('medianMs' in trips && (credentials.user ?? address.userName) !== null) {
    const second = open({ ...options, clientId: `${options.clientId}-2` }, { ...credentials, ca });
    if (await endsFirst(connection, second))
      trips = {
        problem: `${address.shown} allows only one connection per user, but each member needs at least two`,
        fix: 'remove use_username_as_clientid from mosquitto.conf, so that the broker uses the client IDs it is given',
      };
    second.reset();
  }
  connection.client.end();
  connection.reset();
  return trips;
}

/**
 * Whether a second connection closes the first. A member needs several: radio, telemetry and a
 * feed.
 */
function endsFirst(first: ClientConnection, second: ClientConnection): Promise<boolean> {
  return new Promise((resolve) => {
    first.client.once('close', () => resolve(true));
    second.client.on('error', () => resolve(false));
    second.client.stream.on('error', () => resolve(false));
    second.client.on('connect', () => setTimeout(resolve, SECOND_MS, false));
    second.client.on('close', () => setTimeout(resolve, SECOND_MS, false));
  });
}

/** Mosquitto silently drops messages that a user may not publish or read. */
export function undeliveredStage(topic: string): Failure {
  return {
    problem: 'accepted a test message, but did not deliver it',
    fix: `allow this user to publish and subscribe under roost/ (the test topic was ${topic})`,
  };
}

function converse(
  { client }: ClientConnection,
  { address, topic, caFile }: { address: BrokerAddress; topic: string; caFile: string | null },
  noteStage: (stage: Failure) => void,
): Promise<Trips> {
  return new Promise((resolve) => {
    const give = (error: unknown) =>
      resolve(failureOf(describeBrokerError(address, error, caFile)));
    client.on('error', give);
    client.on('close', () => give(undefined));
    client.stream.on('error', give);
    client.on('connect', () => {
      const stage = undeliveredStage(topic);
      client.subscribe(topic, { qos: 0 }, (error) => {
        if (error)
          resolve({ problem: `${address.shown} refused the subscription`, fix: stage.fix });
        else {
          noteStage(stage);
          client.on('message', () => noteStage(stage));
          tripsOf(client, topic, resolve);
        }
      });
    });
  });
}

function tripsOf(
  client: ClientConnection['client'],
  topic: string,
  resolve: (trips: Trips) => void,
): void {
  const name = Buffer.from(topic);
  const times: number[] = [];
  const endMs = performance.now() + TIMEOUT_MS;
  let sentAtMs = 0;
  const send = () => {
    sentAtMs = performance.now();
    client.stream.write(publishPacket(name, Buffer.from('doctor'), false));
  };
  client.on('message', () => {
    times.push(performance.now() - sentAtMs);
    if (times.length < ROUND_TRIPS && performance.now() < endMs) send();
    else resolve({ medianMs: times.sort((a, b) => a - b)[Math.floor(times.length / 2)]! });
  });
  send();
}

/** Splits a message at its first semicolon into the error and the fix. */
function failureOf(message: string): Failure {
  const [problem, ...hint] = message.split('; ');
  const fix = hint.length === 0 ? "check the broker's log and the address" : hint.join('; ');
  return { problem: problem!, fix };
}
