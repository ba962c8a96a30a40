/** Swarms on Debian's NATS, ejabberd and bridged Mosquitto brokers, all with TLS and passwords. */

import { expect, test } from 'vitest';
import type { SwarmView } from '../../../../monitor/view/view.ts';
import type { Row } from '../../../../tools/doctor/row.ts';
import { SERVERS } from '../root.ts';
import { expectTurns } from '../site-charges.ts';
import { EVENTUALLY, fromManual, type Lab, useLabs } from './lab.ts';

const USERS = ['r1', 'r2', 'p1', 'monitor', 'administrator'];
const openLab = useLabs(SERVERS, 'r1', 'r2');

async function monitorView(lab: Lab): Promise<SwarmView> {
  return JSON.parse(await lab.run('curl -fsS http://127.0.0.1:8080/api/state'));
}

/** Charges both robots, and checks that an operator can command them and sees a crash. */
async function expectWorkingSwarm(lab: Lab, operatorOptions = ''): Promise<void> {
  const expectView = (view: object) =>
    expect.poll(() => monitorView(lab), EVENTUALLY).toMatchObject(view);
  await lab.start('monitor', `roost monitor ${operatorOptions}`);
  await lab.startMembers();
  await expectView({
    robots: { r1: { online: true, battery: 60 }, r2: { online: true, battery: 60 } },
    pads: { p1: { online: true } },
  });

  // At 60 %, only the command makes r2 charge.
  await Promise.all([
    expectTurns(lab, 'r2'),
    lab.run(`roost charge r2 --patience 2m ${operatorOptions}`),
  ]);
  await lab.run(`roost resume p1 --patience 2m ${operatorOptions}`);
  await lab.expectCharging();

  await lab.run('systemctl kill --signal KILL r1');
  await expectView({ robots: { r1: { online: false }, r2: { online: true } } });
}

/** What `roost doctor` finds wrong with a broker, for a swarm that uses Home Assistant. */
async function brokerProblems(lab: Lab, environment = ''): Promise<Row[]> {
  const command = 'roost doctor --as r1 --set telemetry.homeAssistant=true --json';
  const { rows }: { rows: Row[] } = JSON.parse(await lab.run(`${environment} ${command} || true`));
  const checks = rows.filter(({ check }) => /radio|telemetry/.test(check));
  expect(checks).not.toEqual([]);
  return checks.filter(({ status }) => status !== 'ok');
}

async function expectPasswordRequired(lab: Lab): Promise<void> {
  expect(await brokerProblems(lab, 'ROOST_BROKER_PASSWORD=wrong')).toContainEqual(
    expect.objectContaining({ status: 'fail', mend: expect.stringMatching(/password/i) }),
  );
}

test('robots charge over NATS, and doctor warns only that it lacks MQTT 5', async () => {
  const lab = await openLab();
  const users = USERS.map((user) => ({ user, password: lab.password(user) }));
  lab.append(
    '/etc/nats-server.conf',
    `server_name: n1
jetstream { store_dir: /var/lib/nats }
authorization { users: ${JSON.stringify(users)} }
mqtt {
  listen: "127.0.0.1:8883"
  tls { cert_file: /etc/tls/server.crt, key_file: /etc/tls/server.key, timeout: 60 }
  authorization { timeout: 60 }
}
`,
  );
  await lab.run('install -d -o nats /var/lib/nats; systemctl start nats-server');
  await lab.untilListening(8883);

  await expectWorkingSwarm(lab);
  await expectPasswordRequired(lab);
  expect(await brokerProblems(lab)).toMatchObject([
    { status: 'warn', detail: expect.stringContaining('MQTT 5') },
  ]);
});

test('robots charge over ejabberd, and doctor finds no problem with it', async () => {
  const lab = await openLab();
  lab.write(
    '/etc/ejabberd/ejabberd.yml',
    `hosts: [hub.local]
acme: { auto: false }
ca_file: /etc/tls/ca.crt
certfiles: [/etc/tls/server.crt, /etc/tls/server.key]
listen: [{ ip: 127.0.0.1, port: 8883, module: mod_mqtt, tls: true }]
modules: { mod_mqtt: {} }
`,
  );
  await lab.run('systemctl start ejabberd');
  for (const user of USERS) {
    await lab.run(`ejabberdctl register ${user} hub.local '${lab.password(user)}'`);
  }
  lab.edit('swarm.yaml', 'user: "%id"', 'user: "%id@hub.local"');

  await expectWorkingSwarm(lab);
  await expectPasswordRequired(lab);
  expect(await brokerProblems(lab)).toEqual([]);
});

test("the manual's Mosquitto bridge carries states, events and commands, but no frames", async () => {
  const lab = await openLab();
  await lab.run(
    `roost init -c swarm.yaml --mosquitto office --broker mqtts://office.local:8883
     mosquitto_passwd -b office/roost.passwd hall-east secret
     install -D -m 644 office/ca.crt /etc/mosquitto/roost/office-ca.crt`,
  );
  lab.append('office/roost.acl', '\nuser hall-east\ntopic readwrite roost/orchard/#\n');
  lab.edit('office/mosquitto.conf', 'listener 8883', 'user root\nlog_type debug\n$& 127.0.0.2');
  lab.edit('office/mosquitto.conf', 'log_dest stderr', 'log_dest file /var/log/office.log');
  await lab.start('office', 'mosquitto -c office/mosquitto.conf');
  await lab.untilListening(8883);

  const bridge = fromManual('reference/networks.md', /^connection office\n[^`]+/m)
    .replace('...', 'secret')
    .replace(/^topic .*\n/gm, (line) => line + line.replace('/robots/', '/pads/'));
  lab.edit('broker/mosquitto.conf', 'listener 8883', '$& 127.0.0.1');
  lab.append('broker/mosquitto.conf', bridge);
  await lab.startMosquitto();

  const atOffice = [
    fromManual('reference/networks.md', /--set telemetry\.mqtt=[^`]+/),
    '--set broker.caFile=./office/ca.crt',
    '--set broker.passwordFile=./office/passwords/%id.password',
  ];
  await expectWorkingSwarm(lab, atOffice.join(' '));
  const received = lab.read('/var/log/office.log').match(/(?<=Received PUBLISH [^']*')[^']+/g)!;
  for (const member of ['robots/r2', 'pads/p1']) {
    for (const topic of ['availability', 'state', 'event']) {
      expect(received).toContain(`roost/orchard/${member}/${topic}`);
    }
  }
  expect(received.filter((topic) => topic.includes('/radio/'))).toEqual([]);
});
