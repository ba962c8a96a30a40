// A real Mosquitto with the files of `roost init --mosquitto`: what its users can do, and what they cannot.
//
// Mosquitto drops in silence what a user may not publish. So each denial is seen at a user who may hear it: what was
// forbidden is not there when what the same connection sent after it is.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { type BrokerCredentials, NO_CREDENTIALS } from '../../../firmware/mqtt/broker-access.ts';
import { describeBrokerError } from '../../../firmware/mqtt/broker-errors.ts';
import { openBrokerLink } from '../../../firmware/mqtt/broker-link.ts';
import { type BrokerAddress, parseBrokerUrl } from '../../../firmware/settings/broker-url.ts';
import { ORDER_NAMES } from '../../../src/roles/index.ts';
import { undeliveredStage } from '../../../tools/doctor/broker.ts';
import type { Row } from '../../../tools/doctor/row.ts';
import { ROOST } from '../../bin/run-roost.ts';
import { selfSigned } from '../../support/certificate.ts';
import { type SecuredBroker, startSecuredBroker } from '../../support/secured-broker.ts';
import { until } from '../../support/until.ts';
import { killAll, type RunningProcess, run } from './run.ts';
import { STEPPED_CHARGING, STEPPED_TIMING, steppedBoard } from './stepped-robot.ts';

const TIMEOUT_MS = 60_000;
const BASE = 'roost/orchard';

let broker: SecuredBroker;
let station: ReturnType<typeof open>;
beforeAll(async () => {
  broker = await startSecuredBroker(['--robots', '3']);
  // May hear all of the swarm.
  station = open(broker.credentials('monitor'), [`${BASE}/#`]);
  await station.up();
});
afterAll(async () => {
  await station?.link.close();
  await broker?.dispose();
});

const utf8 = new TextEncoder();

function open(credentials: BrokerCredentials, topics: readonly string[] = [], url = broker.url) {
  const heard: string[] = [];
  const published: string[] = [];
  const link = openBrokerLink({
    url,
    credentials,
    clientName: 'test',
    topics,
    backlogBytes: 65_536,
    timing: { firstRetryMs: 50, longestRetryMs: 200 },
    onUp: () => published.push('up'),
    onDown: (reason) => published.push(reason),
    onMessage: (topic, payload) => heard.push(`${topic} ${Buffer.from(payload)}`),
  });
  return {
    link,
    heard,
    told: published,
    up: () => until('it is connected', () => published.includes('up'), TIMEOUT_MS),
    hears: (line: string) => until(`hears ${line}`, () => heard.includes(line), TIMEOUT_MS),
    say: (topic: string, text: string) =>
      link.publish(utf8.encode(topic), utf8.encode(text), false),
  };
}

/** A connection that is closed at the end of the test. */
const connect: typeof open = (...args) => {
  const client = open(...args);
  onTestFinished(() => client.link.close());
  return client;
};

let marks = 0;
const as = (id: string, topics: readonly string[] = []) => connect(broker.credentials(id), topics);

/** What of these, said by `id`, is heard at the monitor: `allowed` has to be. */
async function passes(id: string, topics: readonly string[], allowed: string): Promise<string[]> {
  const user = as(id);
  await user.up();
  const mark = `${id} #${marks++}`;
  for (const topic of [...topics, allowed]) expect(user.say(topic, mark)).toBe(true);
  await station.hears(`${allowed} ${mark}`);
  await user.link.close();
  return station.heard
    .filter((line) => line.endsWith(mark))
    .map((line) => line.split(' ')[0]!)
    .filter((topic) => topic !== allowed);
}

describe('a robot', () => {
  const own = ['availability', 'state', 'event', 'cmd/hold/reply'].map(
    (topic) => `${BASE}/robots/r1/${topic}`,
  );
  const forbidden = [
    `${BASE}/robots/r2/state`,
    `${BASE}/robots/r2/event`,
    `${BASE}/robots/r2/availability`,
    `${BASE}/robots/r2/cmd/hold`,
    `${BASE}/robots/r2/cmd/hold/reply`,
    `${BASE}/robots/r1/cmd/hold`,
    `${BASE}/robots/r1/other`,
    `${BASE}/pads/p1/state`,
    `${BASE}/pads/p1/cmd/release`,
    `${BASE}/hub/state`,
    `${BASE}/hub/health`,
    `${BASE}/radio/west`,
    `${BASE}/doctor/r2/x`,
  ];

  test('may publish only on its own topics', async () => {
    const allowed = `${BASE}/radio/main`;
    expect(await passes('r1', [...forbidden, ...own], allowed)).toEqual(own);
    // The topics are right: those who may, can.
    const byMonitor = forbidden.filter((topic) => /cmd\/[a-z]+$|hub/.test(topic));
    expect(await passes('monitor', byMonitor, `${BASE}/hub/x`)).toEqual(byMonitor);
    const byOther = forbidden.filter(
      (topic) => topic.includes('robots/r2/') && !/hold$/.test(topic),
    );
    expect(await passes('r2', byOther, `${BASE}/radio/main`)).toEqual(byOther);
    const byPad = [`${BASE}/pads/p1/state`];
    expect(await passes('p1', byPad, `${BASE}/radio/main`)).toEqual(byPad);
  });

  test('receives only its own commands', async () => {
    const [r1, r2] = ['r1', 'r2'].map((id) => as(id, [`${BASE}/#`, 'homeassistant/#', 'uagv/#']));
    await Promise.all([r1!.up(), r2!.up()]);
    station.say(`${BASE}/robots/r2/cmd/hold`, 'for r2');
    station.say(`${BASE}/hub/state`, 'of the hub');
    r2!.say(`${BASE}/robots/r2/state`, 'of r2');
    r2!.say('homeassistant/device/orchard_r2/config', 'of r2');
    await r2!.hears(`${BASE}/robots/r2/cmd/hold for r2`);
    await station.hears(`${BASE}/robots/r2/state of r2`);
    station.say(`${BASE}/robots/r1/cmd/hold`, 'for r1');
    await r1!.hears(`${BASE}/robots/r1/cmd/hold for r1`);
    expect(r1!.heard).toEqual([`${BASE}/robots/r1/cmd/hold for r1`]);
    expect(r2!.heard).toEqual([`${BASE}/robots/r2/cmd/hold for r2`]);
  });
});

test('the viewer receives states, but no frames, and cannot publish', async () => {
  const viewer = as('viewer', [`${BASE}/#`]);
  const r1 = as('r1');
  await Promise.all([viewer.up(), r1.up()]);
  const topics = ['robots/r1/state', 'robots/r1/cmd/hold', 'hub/state', 'radio/main', 'x'];
  for (const topic of topics) viewer.say(`${BASE}/${topic}`, 'viewer');
  // Leaving waits for the acknowledgement of this one, so that the broker has judged all of them.
  expect(viewer.link.assure(`${BASE}/hub/state`, 'viewer')).toBe(true);
  r1.say(`${BASE}/radio/main`, 'a frame');
  r1.say(`${BASE}/robots/r1/state`, 'seen');
  await viewer.hears(`${BASE}/robots/r1/state seen`);
  await station.hears(`${BASE}/radio/main a frame`);
  await viewer.link.close();
  station.say(`${BASE}/hub/x`, 'afterwards');
  await station.hears(`${BASE}/hub/x afterwards`);
  expect(viewer.heard).toEqual([`${BASE}/robots/r1/state seen`]);
  expect(station.heard.filter((line) => line.endsWith(' viewer'))).toEqual([]);
});

test('Home Assistant and a fleet manager have access only to their own topics', async () => {
  const vda = 'uagv/v2/roost/orchard.r1';
  const home = as('homeassistant', [`${BASE}/#`, 'homeassistant/#', 'uagv/#']);
  const fleet = as('fleet', [`${BASE}/#`, 'homeassistant/#', 'uagv/#']);
  const r1 = as('r1', [`${BASE}/robots/r1/cmd/+`, `${vda}/instantActions`]);
  await Promise.all([home.up(), fleet.up(), r1.up()]);
  r1.say(`${BASE}/robots/r1/event`, 'no matter');
  r1.say(`${vda}/state`, 'vda');
  r1.say('homeassistant/device/orchard_r1/config', 'me');
  await Promise.all([
    home.hears('homeassistant/device/orchard_r1/config me'),
    fleet.hears(`${vda}/state vda`),
  ]);
  fleet.say(`${BASE}/robots/r1/cmd/hold`, 'not by the fleet');
  fleet.say(`${vda}/state`, 'not by the fleet');
  fleet.say(`${vda}/instantActions`, 'act');
  home.say(`${vda}/instantActions`, 'not by home');
  home.say(`${BASE}/robots/r1/state`, 'not by home');
  home.say(`${BASE}/robots/r1/cmd/charge`, 'charge');
  await r1.hears(`${vda}/instantActions act`);
  await r1.hears(`${BASE}/robots/r1/cmd/charge charge`);
  await station.hears(`${BASE}/robots/r1/cmd/charge charge`);
  expect(r1.heard.sort()).toEqual([
    `${BASE}/robots/r1/cmd/charge charge`,
    `${vda}/instantActions act`,
  ]);
  expect(station.heard.filter((line) => line.includes('not by'))).toEqual([]);
  expect(home.heard).toEqual(['homeassistant/device/orchard_r1/config me']);
  expect(fleet.heard).toEqual([`${vda}/state vda`]);
});

test('Home Assistant may send only the commands of its buttons', async () => {
  const topics = ['robots/r1', 'pads/p1'].flatMap((member) =>
    ORDER_NAMES.map((verb) => `${BASE}/${member}/cmd/${verb}`),
  );
  expect(await passes('homeassistant', topics, `${BASE}/robots/r2/cmd/hold`)).toEqual(
    ['charge', 'release', 'hold', 'park', 'disable', 'enable', 'resume'].map(
      (verb) => `${BASE}/robots/r1/cmd/${verb}`,
    ),
  );
});

test("the owner's software may only charge, cancel, park and unpark robots", async () => {
  const commands = ['robots/r1', 'pads/p1'].flatMap((member) =>
    ORDER_NAMES.map((verb) => `${member}/cmd/${verb}`),
  );
  const others = ['radio/main', 'robots/r1/state', 'robots/r1/update/order', 'hub/looked/r1'];
  const topics = [...commands, ...others].map((topic) => `${BASE}/${topic}`);
  expect(await passes('software', topics, `${BASE}/robots/r2/cmd/park`)).toEqual(
    ['charge', 'cancel', 'park', 'unpark'].map((verb) => `${BASE}/robots/r1/cmd/${verb}`),
  );
});

describe('a connection fails with', () => {
  const messageFor = (code: string | number, ca: string | null = null) =>
    describeBrokerError(parseBrokerUrl(broker.url) as BrokerAddress, { code }, ca);
  const caFile = () => join(broker.folder, 'broker', 'ca.crt');

  test.each<[string, () => BrokerCredentials]>([
    ['no user name', () => ({ ...NO_CREDENTIALS, caFile: caFile() })],
    ['no password', () => ({ user: 'r1', password: null, caFile: caFile() })],
    ['a wrong password', () => ({ ...broker.credentials('r1'), password: 'wrong' })],
    ["another's password", () => ({ ...broker.credentials('r2'), user: 'r1' })],
    ['an unknown name', () => ({ ...broker.credentials('r1'), user: 'r9' })],
  ])('%s', async (_who, credentials) => {
    const client = connect(credentials());
    await until('it is told', () => client.told.length > 0, TIMEOUT_MS);
    // The return codes of a CONNACK for bad credentials and for a user who is not authorized.
    expect([messageFor(4), messageFor(5)]).toContain(client.told[0]);
    expect(client.say(`${BASE}/robots/r1/event`, 'x')).toBe(false);
  });

  test('a certificate of another authority', async () => {
    const other = join(broker.folder, 'other.crt');
    writeFileSync(other, selfSigned().cert);
    const client = connect({ ...broker.credentials('r1'), caFile: other });
    await until('it is told', () => client.told.length > 0, TIMEOUT_MS);
    expect(client.told[0]).toBe(messageFor('SELF_SIGNED_CERT_IN_CHAIN', other));
  });

  test('a client without TLS', async () => {
    const published: string[] = [];
    const plain = openBrokerLink({
      url: broker.url.replace('mqtts:', 'mqtt:'),
      clientName: 'test',
      topics: [],
      backlogBytes: 1024,
      onUp: () => published.push('up'),
      onDown: (reason) => published.push(reason),
      onMessage: () => {},
    });
    onTestFinished(() => plain.close());
    await until('it is told', () => published.length > 0, TIMEOUT_MS);
    expect(published[0]).not.toBe('up');
  });
});

test('the administrator may use the radio topic, to rotate keys', async () => {
  const [administrator, r1] = ['administrator', 'r1'].map((id) => as(id, [`${BASE}/radio/main`]));
  await Promise.all([administrator!.up(), r1!.up()]);
  administrator!.say(`${BASE}/radio/main`, 'key');
  await r1!.hears(`${BASE}/radio/main key`);
  r1!.say(`${BASE}/radio/main`, 'key heard');
  await administrator!.hears(`${BASE}/radio/main key heard`);
});

test('a gateway has access only to its own topics and those of its robots', async () => {
  const gateway = await startSecuredBroker(['--robots', '1', '--radio', 'hc12']);
  onTestFinished(() => gateway.dispose());
  const p1 = connect(gateway.credentials('p1'), [`${BASE}/#`], gateway.url);
  const monitor = connect(gateway.credentials('monitor'), [`${BASE}/#`], gateway.url);
  await Promise.all([p1.up(), monitor.up()]);
  const own = ['robots/r1/state', 'robots/r1/cmd/hold/reply', 'pads/p1/event'];
  for (const topic of ['robots/r2/state', 'hub/state', 'robots/r1/cmd/hold', ...own])
    p1.say(`${BASE}/${topic}`, 'p1');
  await monitor.hears(`${BASE}/pads/p1/event p1`);
  expect(monitor.heard).toEqual(own.map((topic) => `${BASE}/${topic} p1`));
  monitor.say(`${BASE}/robots/r2/cmd/hold`, 'no');
  monitor.say(`${BASE}/robots/r1/cmd/hold`, 'do');
  await p1.hears(`${BASE}/robots/r1/cmd/hold do`);
  expect(p1.heard).toEqual([`${BASE}/robots/r1/cmd/hold do`]);
});

describe('a whole swarm', () => {
  const children: RunningProcess[] = [];
  const file = () => join(broker.folder, 'swift.yaml');
  const begin = (...argv: string[]) => {
    const child = run(argv.join(' '), [ROOST, ...argv, '-c', file()], { keepOutput: true });
    children.push(child);
    return child;
  };
  const soon = (what: string, seen: () => boolean) =>
    until(what, seen, 120_000).catch((error) => {
      throw new Error(children.map((child) => child.log()).join('\n'), { cause: error });
    });
  const heardBy = ({ heard }: { heard: readonly string[] }, start: string, part = '') =>
    soon(`${start} ${part}`, () =>
      heard.some((line) => line.startsWith(start) && line.includes(part)),
    );

  beforeAll(() => {
    const text = readFileSync(broker.file, 'utf8')
      .replaceAll(/(?<=id: r.*)board: virtual/g, `board: ${steppedBoard()}`)
      .replace(/^timing: .*$/m, `timing: ${STEPPED_TIMING}`)
      .replace(/^charging: .*$/m, `charging: ${STEPPED_CHARGING}`)
      .replace(/^(telemetry: .*) }$/m, '$1, homeAssistant: true, vda5050: "3.0" }');
    writeFileSync(file(), text);
    for (const member of ['pad p1', 'robot r1', 'robot r2', 'robot r3'])
      begin(...member.split(' '));
  });
  afterAll(() => killAll(children));

  test('charges over the secured broker', async () => {
    for (const id of ['r1', 'r2', 'r3'])
      await heardBy(station, `${BASE}/robots/${id}/event `, '"event":"enter"');
    for (const member of ['robots/r1', 'robots/r2', 'robots/r3', 'pads/p1'])
      await heardBy(station, `${BASE}/${member}/availability online`);
  });

  test('is seen by Home Assistant, by a fleet manager, and by its own hub', async () => {
    const home = as('homeassistant', ['homeassistant/#']);
    const fleet = as('fleet', ['vda5050/#']);
    const viewer = as('viewer', [`${BASE}/hub/#`]);
    begin('monitor', '--http', '0', '--history', 'none');
    await heardBy(home, 'homeassistant/device/orchard_r2/config ', '"unique_id"');
    await heardBy(home, 'homeassistant/device/orchard_p1/config ', '"unique_id"');
    await heardBy(fleet, 'vda5050/v3/roost/orchard.r2/connection ', 'ONLINE');
    await heardBy(fleet, 'vda5050/v3/roost/orchard.r2/state ', '"serialNumber":"orchard.r2"');
    await heardBy(viewer, `${BASE}/hub/state `, '"r2"');
  });

  test('passes roost doctor, and roost clean removes a former member', async () => {
    /** Repeats the doctor until its radio row matches: on a busy machine it may give up on the broker too soon. */
    const radioRow = async (matches: (row: Row) => boolean, ...argv: string[]) => {
      let found: { code: number | null; row: Row } | undefined;
      const isFound = async () => {
        const doctor = begin('doctor', '--json', ...argv);
        const { code } = await doctor.ended;
        const rows: Row[] = JSON.parse(doctor.output().join('\n')).rows;
        found = { code, row: rows.find(({ check }) => check.startsWith('radio'))! };
        return matches(found.row);
      };
      await until('the doctor reaches the broker', isFound, 120_000);
      return found!;
    };
    const well = await radioRow(({ status }) => status === 'ok', '--as', 'r2');
    expect(well).toMatchObject({ code: 0, row: { detail: expect.stringContaining(broker.url) } });

    const mute = join(broker.folder, 'broker', 'passwords', 'viewer.password');
    const asViewer = ['--set', 'broker.user=viewer', '--set', `broker.passwordFile=${mute}`];
    const topic = /roost\/orchard\/doctor\/r1\/\w+/;
    const { code, row } = await radioRow(
      ({ mend: fix }) => topic.test(`${fix}`),
      '--as',
      'r1',
      ...asViewer,
    );
    expect([code, row.status]).toEqual([4, 'fail']);
    const { problem, fix } = undeliveredStage(topic.exec(`${row.mend}`)![0]);
    expect(row).toMatchObject({ detail: expect.stringContaining(problem), mend: fix });
    const r3 = children.find(({ id }) => id === 'robot r3')!;
    r3.signal('SIGKILL');
    await heardBy(station, `${BASE}/robots/r3/availability offline`);
    writeFileSync(file(), readFileSync(file(), 'utf8').replace(/^ .*id: r3.*\n/m, ''));
    const clean = begin('clean');
    expect(await clean.ended).toEqual({ code: 0, signal: null });
    const viewer = as('viewer', [`${BASE}/robots/+/availability`]);
    const online = ['r1', 'r2'].map((id) => `${BASE}/robots/${id}/availability online`);
    for (const news of online) await heardBy(viewer, news);
    expect(viewer.heard.sort()).toEqual(online);
  });
});
