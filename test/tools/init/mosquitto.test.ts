// `roost init --mosquitto` for new and existing swarms, with certificates that already exist.

import { X509Certificate } from 'node:crypto';
import { existsSync, readdirSync, writeFileSync } from 'node:fs';
import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { run } from '../../../tools/init/action.ts';
import { roostHere } from '../../bin/roost-here.ts';
import { type Lines, stage, swarmFile } from '../broker/mosquitto/stage.ts';

const { path, read, addCertificates, refusal, setUp } = stage();

const BROKER = ['--mosquitto', 'broker'];
const here = (...args: string[]) => roostHere(args, { cwd: path() });
const init = (...args: string[]) => here('init', '--swarm', 'orchard', ...args);

test('a new swarm gets a broker, and passes check', async () => {
  addCertificates();
  const url = ['--broker', 'mqtts://hub.local:8899'];
  const { code, stdout, stderr } = await init(...BROKER, ...url, '--robots', '2');
  expect(code).toBe(0);
  expect(stderr).toMatchInlineSnapshot(`
    "roost: wrote swarm.yaml, swarm.schema.json, swarm.key, .gitignore
    roost: broker: wrote broker/mosquitto.conf, broker/README.txt, broker/roost.passwd, broker/roost.acl
    roost: new users: r1, r2, p1, monitor, viewer, homeassistant, software, fleet, administrator
    "
  `);
  expect(stdout).toContain('  mosquitto -c broker/mosquitto.conf\n');
  expect(/^ +broker .*/m.exec((await here('check')).stdout)?.[0]).toMatchInlineSnapshot(
    `"  broker     user %id, password in broker/passwords/%id.password, CA certificate broker/ca.crt"`,
  );
  expect(read('swarm.yaml')).toContain('radio: { mqtt: "mqtts://hub.local:8899" }');
});

test('an existing swarm gets the lines that its file lacks, until they are added', async () => {
  await init('--robots', '2');
  expect((await init(...BROKER)).stderr).toMatchInlineSnapshot(`
    "roost: swarm.yaml, swarm.schema.json, swarm.key already exist; to add a broker to an existing swarm, run roost init -c swarm.yaml --mosquitto broker
    "
  `);
  expect(existsSync(path('broker'))).toBe(false);
  addCertificates();
  const before = read('swarm.yaml');
  const again = (...args: string[]) => here('init', '-c', 'swarm.yaml', ...BROKER, ...args);
  const { stdout } = await again('--broker', 'mqtts://hub.local');
  expect(read('swarm.yaml')).toBe(before);
  expect(stdout).toMatchInlineSnapshot(`
    "Add these lines to swarm.yaml, replacing any existing settings with the same names:
      radio: { mqtt: "mqtts://hub.local:8883" }
      telemetry: { mqtt: "mqtts://hub.local:8883" }
      broker: { user: "%id", passwordFile: "./broker/passwords/%id.password", caFile: "./broker/ca.crt" }
    Start the broker on this machine, or follow its README to install it:
      mosquitto -c broker/mosquitto.conf
      less broker/README.txt
    "
  `);
  const lines = stdout.split('\n').filter((line) => /^ {2}(radio|telemetry|broker): /.test(line));
  const rest = before.split('\n').filter((line) => !/^(radio|telemetry): /.test(line));
  const text = [...rest, ...lines.map((line) => line.trim()), ''].join('\n');
  writeFileSync(path('swarm.yaml'), text);
  const last = await again();
  expect(last.code).toBe(0);
  expect(last.stderr).toMatchInlineSnapshot(`
    "roost: broker: already up to date
    "
  `);
  expect(last.stdout).not.toContain('radio: ');
});

describe('the command refuses', () => {
  const plan = {
    ...{ folder: '.', robots: 1, pads: 1 },
    guard: 'controller',
    board: 'virtual',
  } as const;
  const command = { ...plan, radio: 'mqtt', mosquitto: 'broker' } as const;

  test.each([['mqtt://hub'], ['mqtts://me:x@hub']])('--broker %s, and writes nothing', (broker) => {
    expect(refusal(() => run({ ...command, folder: path(), broker }))).toMatchSnapshot();
    expect(readdirSync(path())).toEqual([]);
  });

  test('-c without --mosquitto, or with a directory argument', () => {
    const { mosquitto: _, ...without } = command;
    const told = refusal(() => run({ ...without, config: 'swarm.yaml' }));
    expect(told).toMatchInlineSnapshot(
      `"-c adds a broker to an existing swarm, so it requires --mosquitto and takes no directory argument; for example, run roost init -c swarm.yaml --mosquitto broker"`,
    );
    expect(refusal(() => run({ ...command, folder: 'orchard', config: 'swarm.yaml' }))).toBe(told);
  });

  test('a swarm that needs no broker', () => {
    const radio = '{ serial: { driver: transparent, path: p } }';
    const text = swarmFile({ radio }).replace(/^telemetry.*\n/m, '');
    writeFileSync(path('swarm.yaml'), text);
    const config = path('swarm.yaml');
    expect(
      refusal(() => run({ ...command, config, mosquitto: path('broker') })),
    ).toMatchInlineSnapshot(
      `"swarm.yaml: this swarm does not use an MQTT broker; add a line such as telemetry: { mqtt: "mqtts://localhost:8883" }"`,
    );
  });

  test.each([
    ['a member with a reserved ID', { robots: '[{ id: viewer, board: virtual }]' }],
    ['a user name without %id', { broker: '{ user: robot }' }],
    ['an invalid user name', { broker: '{ user: "%id:x" }' }],
  ])('%s', (_what, lines: Lines) => {
    expect(refusal(() => setUp(lines))).toMatchSnapshot();
    expect(existsSync(path('broker'))).toBe(false);
  });
});

test('creates the certificates on a computer without openssl', () => {
  vi.stubEnv('PATH', path());
  onTestFinished(() => void vi.unstubAllEnvs());
  setUp();
  const [ca, server] = ['ca', 'server'].map(
    (name) => new X509Certificate(read(`broker/${name}.crt`)),
  );
  expect(server!.verify(ca!.publicKey)).toBe(true);
});

describe('a list of links', () => {
  const radioRight = 'topic readwrite roost/orchard/radio/main';
  beforeEach(addCertificates);

  test('--radio udp uses both links', async () => {
    const { stdout } = await init(...BROKER, '--radio', 'udp');
    expect(stdout).not.toContain('Add these lines');
    const { links } = JSON.parse((await here('check', '--json')).stdout);
    expect(links).toMatchObject([{ mqtt: 'mqtts://localhost:8883' }, { udp: {} }]);
    expect(read('broker/roost.acl')).toContain(radioRight);
  });

  test('keeps its other links, and every broker gets TLS', async () => {
    await init();
    const radio =
      'radio: [{ udp: "%id.local:7440" }, { mqtt: "mqtt://hub" }, { mqtt: "mqtt://me:secret@spare" }, { mqtt: "mqtt://hub:1884" }]';
    writeFileSync(path('swarm.yaml'), read('swarm.yaml').replace(/^radio: .*/m, radio));
    const { stdout, stderr } = await here('init', '-c', 'swarm.yaml', ...BROKER);
    expect(stdout.split('Start')[0]).toMatchInlineSnapshot(`
      "Add these lines to swarm.yaml, replacing any existing settings with the same names:
        radio:
          - { udp: "%id.local:7440" }
          - { mqtt: "mqtts://hub:8883" }
          - { mqtt: "mqtts://spare:8883" }
          - { mqtt: "mqtts://hub:8884" }
        telemetry: { mqtt: "mqtts://hub:8883" }
        broker: { user: "%id", passwordFile: "./broker/passwords/%id.password", caFile: "./broker/ca.crt" }
      "
    `);
    expect(stderr).toContain('at mqtts://spare:8883; install a copy');
    expect(stdout + stderr + read('broker/README.txt')).not.toContain('secret');
    expect(read('broker/roost.acl')).toContain(radioRight);
  });

  test('with only UDP as the radio, members get only telemetry rights', () => {
    const lastWill = 'topic read roost/orchard/robots/r1/availability';
    setUp({
      radio: '{ udp: "%id.local:7440" }',
      telemetry: '{ mqtt: ["mqtts://a", "mqtts://b"] }',
    });
    expect(read('broker/roost.acl')).not.toContain(radioRight);
    expect(read('broker/roost.acl')).toContain(lastWill);
  });
});
