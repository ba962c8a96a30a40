import { expect, test } from 'vitest';
import { hubMonitor } from '../../../../tools/flash/hub/monitor.ts';
import { brokerHost, type HubFacts } from '../../../../tools/flash/hub/survey.ts';

const HUB: HubFacts = {
  hostname: 'p1',
  addresses: ['fd00::4', '10.0.0.4'],
  resolved: new Map([
    ['p1', ['127.0.1.1']],
    ['mqtt.lan', ['10.0.0.4']],
    ['nas.lan', ['10.0.0.9']],
  ]),
  hasMdns: true,
  hasMosquitto: true,
  isBrokerRunning: false,
  hasAnonymousFile: false,
  takenPorts: [],
  accounts: null,
  edited: [],
};

test.each([
  ['is its .local name', 'p1.local', '10.0.0.4', {}, 'p1.local'],
  ['is another name of the hub', 'mqtt.lan', 'p1.local', {}, 'mqtt.lan'],
  ['is another machine', 'nas.lan', '10.0.0.4', {}, '10.0.0.4'],
  ['is a former hub that is off', 'p2.local', 'p1.local', {}, 'p1.local'],
  [
    "is the hub's name before it was renamed",
    'p0.local',
    'p1.local',
    { accounts: ['r1'] },
    'p1.local',
  ],
  ['is localhost', 'localhost', 'p1.local', {}, 'p1.local'],
  ['is an SSH alias', 'p1', 'p1', {}, 'p1.local'],
  ['is an SSH alias, without mDNS', 'dock', 'dock', { hasMdns: false }, '10.0.0.4'],
  ['is missing, and SSH uses a tunnel', null, '127.0.0.1', {}, 'p1.local'],
  ['is in use, but DNS is down', 'hub.lan', '10.0.0.4', { accounts: ['r1'] }, 'hub.lan'],
])("members can reach the hub if the file's broker %s", (_, written, ssh, facts, host) => {
  expect(brokerHost({ ...HUB, ...facts }, written, ssh)).toBe(host);
});

test.each([
  ['a new monitor avoids a port in use', false, '', '--host 0.0.0.0 --http 8081'],
  ['a running monitor keeps its port, and stays private', true, '--metrics', '--metrics'],
  ["the owner's address is kept", false, '--host ::1 --http 80', '--host ::1 --http 80'],
])('on the hub, %s', (_, monitor, before, after) => {
  expect(hubMonitor({ monitor, settings: { ROOST_MONITOR_OPTIONS: before } }, [8080])).toEqual({
    monitor: true,
    settings: { ROOST_MONITOR_OPTIONS: after },
  });
});
