import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  loadSwarm,
  loadZones,
  parseSshAddress,
  sshAddressOf,
} from '../../../../firmware/config/index.ts';
import { udpSetting, usesHub } from '../../../../tools/broker/hub-settings.ts';
import { planMove } from '../../../../tools/flash/hub/move.ts';
import { signatureWarnings } from '../../../../tools/swarm-file/signature-warnings.ts';
import { scratchFolder } from '../../../support/scratch.ts';

const scratch = scratchFolder();
const URL = 'mqtts://p1.local:8883';
const RADIO = 'radio: { mqtt: "mqtt://p1.local" } # my radio';
const TELEMETRY = 'telemetry: { mqtt: "mqtt://p1.local", homeAssistant: true, vda5050: "3.0" }';
const OLD = `# My robots
swarm: lab
zone: main
hub: p1
ssh: pi@%id.local
key: { file: ./swarm.key }
${RADIO}

${TELEMETRY}
timing: wifi
robots: [{ ids: r1..2, board: virtual }]
pads:
  - { id: p1, board: virtual } # kitchen
`;

function write(text: string): string {
  const path = join(mkdtempSync(join(scratch, 'swarm-')), 'swarm.yaml');
  writeFileSync(path, text);
  return path;
}

function move(text: string, set: string[] = []) {
  const path = write(text);
  const planned = planMove({
    file: { config: path, set },
    zones: loadZones(path, { set }),
    url: 'mqtts://%hub:8883',
    resolvedUrl: `mqtts://${loadZones(path)[0]!.hub}.local:8883`,
    udp: '%host:7440',
    publicKey: () => 'ed25519:MFYMDspwGJYFxLmQtWMEm7kwz5c2ZHM0pEqUQg2MsOY=',
  });
  expect(readFileSync(path, 'utf8')).toBe(text);
  writeFileSync(path, planned.text);
  const zones = loadZones(path);
  expect(zones).toEqual(planned.zones);
  return { ...planned, config: zones[0]! };
}

describe('moving a swarm file to its hub', () => {
  test.each([
    ['as init wrote it', OLD],
    ['with Windows line endings and a byte order mark', `\uFEFF${OLD.replaceAll('\n', '\r\n')}`],
    ['without a final newline', OLD.trimEnd()],
    ['in block style', OLD.replace(RADIO, 'radio:\n  mqtt: mqtt://p1.local # my radio')],
    ['with a list of one link', OLD.replace(RADIO, 'radio:\n- mqtt: mqtt://p1.local # my radio')],
    ['without telemetry', OLD.replace(TELEMETRY, '')],
    ['with an empty telemetry setting', OLD.replace(TELEMETRY, 'telemetry:')],
    ['with a password in its URLs', OLD.replaceAll('//p1', '//me:secret@p1')],
  ])('secures a file %s, and keeps its comments', (_, text) => {
    expect(usesHub(loadSwarm(write(text)))).toBe(false);
    const moved = move(text);
    expect(usesHub(moved.config)).toBe(true);
    expect(moved.config.links).toMatchObject([{ mqtt: URL }, { udp: expect.anything() }]);
    expect(moved.config.signedCommands).toEqual(
      expect.arrayContaining(['repair', 'member', 'stop']),
    );
    expect(moved.text.match(/#[^\r\n]*/g)).toEqual(['# My robots', '# my radio', '# kitchen']);
    expect(moved.text.includes('\r\n')).toBe(text.includes('\r\n'));
    expect(move(moved.text).text).toBe(moved.text);
  });

  test('keeps the commands of Home Assistant and VDA 5050 working', () => {
    const { config } = move(OLD);
    expect(config.telemetry).toMatchObject({ homeAssistant: true, vda5050: '3.0' });
    expect(signatureWarnings(config)).toEqual([]);
  });

  test('adds no UDP link if that would change the timing of a running swarm', () => {
    const { config } = move(OLD.replace('wifi', 'lan').replace('r1..2', 'r1..30'));
    expect(config.links).toEqual([{ mqtt: URL }]);
  });

  test('adds no UDP link for identical robots', () => {
    const { config } = move(OLD.replace(/robots: .*/, 'robots: { count: 3, board: virtual }'));
    expect(config.links).toEqual([{ mqtt: URL }]);
  });

  test('moves all zones that share the broker', () => {
    const text = OLD.replace('zone: main', 'zones: { a: {}, b: {} }')
      .replace('r1..2', '"%zone-r1..2"')
      .replace('id: p1', 'id: "%zone-p1"')
      .replace('hub: p1', 'hub: b-p1');
    expect(move(text).zones.map(usesHub)).toEqual([true, true]);
  });

  test('is refused while a smart plug depends on the old broker', () => {
    const withPlug = (more: string) =>
      OLD.replace('p1, board: virtual', `p1, board: { plug: tasmota, topic: dock${more} }`);
    expect(() => move(withPlug(''))).toThrow('add bridge: "mqtt://p1.local:1883"');
    expect(usesHub(move(`${withPlug('')}bridge: mqtt://p1.local:1883`).config)).toBe(true);
    expect(usesHub(move(withPlug(', broker: "mqtt://p1.local:1883"')).config)).toBe(true);
  });

  test('is refused if --set names another broker', () => {
    expect(() => move(OLD, ['telemetry.mqtt=mqtts://other'])).toThrow('--set overrides');
  });
});

describe('the settings hub and ssh', () => {
  test.each([
    ['an unknown hub', OLD.replace('hub: p1', 'hub: p1.local'), /swarm.yaml:4:6.*such as p1/],
    ['a hub without a board', OLD.replace('id: p1,', 'id: p1, guard: robots,'), /such as r2/],
    ['an address that ssh would read as an option', OLD.replace('pi@', '-oX='), /swarm.yaml:5:6/],
  ])('reject %s', (_, text, error) => {
    expect(() => loadSwarm(write(text))).toThrow(error);
  });

  test("prefer a member's own address", () => {
    const config = loadSwarm(write(OLD.replace('id: p1,', 'id: p1, ssh: me@10.0.0.4,')));
    expect(['r2', 'p1'].map((id) => sshAddressOf(config, id))).toEqual([
      'pi@r2.local',
      'me@10.0.0.4',
    ]);
  });

  test('accept no address with an option or shell syntax', async () => {
    const unit = fc.constantFrom('ssh://', 'pi', '@', 'r1', ':22', '[::1]', ...'-. ;$`\n');
    const isSafe = (text: string) => parseSshAddress(text) === null || !/^-|@-|[\s;$`]/.test(text);
    await fc.assert(fc.property(fc.string({ unit, maxLength: 5 }), isSafe), {
      seed: 1,
      numRuns: 2000,
    });
  });
});

test.each([
  ['pi@r1.local', 'ssh://me@p1.local:2222', '%id.local:7440'],
  ['pi@10.0.0.2', 'pi@[fd00::4]', { r1: '10.0.0.2:7440', p1: '[fd00::4]:7440' }],
  ['ssh://gate:2201', 'ssh://gate:2202', null],
])('boards at %s and %s get the UDP setting %j', (r1, p1, udp) => {
  expect(udpSetting(new Map(Object.entries({ r1, p1 })))).toEqual(udp);
});

test.each([
  ['without a hub', OLD.replace('hub: p1', 'bridge: mqtt://home'), /requires a hub/],
  ['with only a user', `${OLD}bridge: { mqtt: "mqtt://home", user: me }`, /passwordFile/],
  ['with a CA but no TLS', `${OLD}bridge: { mqtt: "mqtt://home", caFile: a }`, /TLS/],
  ['without a scheme', `${OLD}bridge: me:secret@home`, /^(?!.*secret).*mqtt:\/\/HOST/s],
])('a bridge %s is rejected', (_, text, error) => {
  expect(() => loadSwarm(write(text))).toThrow(error);
});
