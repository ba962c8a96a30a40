/** The tools' signer against a member's verifier, with real key files and without a broker. */

import { execFileSync } from 'node:child_process';
import { createHmac, hkdfSync } from 'node:crypto';
import { chmodSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { formatKeyFile, loadZones, type SwarmConfig } from '../../../firmware/config/index.ts';
import { nodeCrypto } from '../../../firmware/platform/crypto.ts';
import { systemRandom } from '../../../firmware/platform/random.ts';
import {
  type Command,
  type CommandOutcome,
  parseCommand,
  replyOf,
} from '../../../firmware/telemetry/command.ts';
import { commandSigner } from '../../../firmware/telemetry/command-signer.ts';
import {
  CHALLENGE_LIFE_MS,
  CommandVerifier,
  MAX_USES,
} from '../../../firmware/telemetry/command-verifier.ts';
import {
  type CommandPayload,
  type ReceivedReply,
  receivedReply,
} from '../../../src/runtime/command-sender.ts';
import { parseSignature, signCommand } from '../../../src/wire/command-signature.ts';
import { type KeyRing, namespaceOf } from '../../../src/wire/keyring.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { SEED } from '../../support/seed.ts';

const scratch = scratchFolder();
const REPAIR = { change: 'repair 0 remove r2' };
const MAIN =
  'zone: main\nrobots: [{ id: r1, board: virtual }, { id: r2, board: virtual }]\npads: [{ id: p1, board: virtual }]';

/** Each family stands for the keys of one swarm or zone. */
function keyBytes(id: number, family = 0): Uint8Array {
  return Uint8Array.from({ length: 32 }, (_, at) => at + 32 * (id - 1) + 7 * family);
}

function ringOf(ids: number[], sendingId = ids[0]!, family = 0, zone = 'main'): KeyRing {
  return {
    namespace: namespaceOf(nodeCrypto, keyBytes(1, family), 'yard', zone),
    keys: ids.map((id) => ({ id, key: keyBytes(id, family), revoked: [], overlapMs: 0 })),
    sendingId,
  };
}

function plainKey(family = 0): string {
  return Buffer.from(keyBytes(1, family)).toString('hex');
}

function keyFile(ring: KeyRing, member: string | null = null): string {
  const names = { swarm: 'yard', zone: 'main', member };
  return formatKeyFile({ ...names, kek: null, ring, readmitted: new Map() });
}

/** A folder with a swarm file and these other files. */
function folder(files: Record<string, string>, body = MAIN, key = '{ file: ./swarm.key }') {
  const path = mkdtempSync(join(scratch, 'yard-'));
  const text = `swarm: yard\nkey: ${key}\nradio: { mqtt: "mqtt://broker.invalid" }\n${body}\n`;
  for (const [name, content] of Object.entries({ ...files, 'swarm.yaml': text })) {
    mkdirSync(dirname(join(path, name)), { recursive: true });
    writeFileSync(join(path, name), content, { mode: 0o600 });
  }
  return { path, zones: loadZones(join(path, 'swarm.yaml'), { env: {} }) };
}

const HOME = folder({ 'swarm.key': plainKey() }).zones;

class Recipient {
  readonly executed: Command[] = [];
  readonly log: string[] = [];
  readonly received: CommandPayload[] = [];
  readonly id: string;
  ring = ringOf([1]);
  nowMs = 0;
  outcome: CommandOutcome | Promise<CommandOutcome> = { status: 'ok' };
  private readonly config: SwarmConfig;
  private verifier!: CommandVerifier;

  constructor(signedCommands: SwarmConfig['signedCommands'] = [], config = HOME[0]!, id = 'r1') {
    this.config = { ...config, signedCommands };
    this.id = id;
    this.restart();
  }

  restart(): void {
    this.verifier = new CommandVerifier({
      config: this.config,
      owner: { swarm: 'yard', kind: 'robots', id: this.id },
      ring: () => this.ring,
      nowMs: () => this.nowMs,
      random: systemRandom(),
      log: { warn: (message) => this.log.push(message) },
      execute: (command) => {
        this.executed.push(command);
        return this.outcome;
      },
    });
  }

  async receive(verb: string, payload: object): Promise<ReceivedReply> {
    this.received.push(payload as CommandPayload);
    const command = parseCommand(verb, Buffer.from(JSON.stringify(payload)));
    if ('error' in command) return { error: command.error };
    return receivedReply({ ...replyOf(await this.verifier.run(command), command.transaction) });
  }

  async challenge(): Promise<string> {
    const transaction = `sig1.1..${'0'.repeat(12)}.${'0'.repeat(24)}`;
    const { data } = await this.receive('hold', { transaction });
    return (data as { challenge: string }).challenge;
  }
}

function topicOf(verb: string, id = 'r1'): string {
  return `roost/yard/robots/${id}/cmd/${verb}`;
}

async function send(to: Recipient, verb: string, fields = {}, zones = HOME, env = {}) {
  const warnings: string[] = [];
  const reply = await commandSigner(
    zones,
    (text) => warnings.push(text),
    env,
  )(
    { recipient: to.id, topic: topicOf(verb, to.id), payload: { transaction: 't', ...fields } },
    (payload) => to.receive(verb, payload),
  );
  const isSigned = parseSignature(to.received.at(-1)!.transaction) !== null;
  return { ...reply!, warnings, isSigned };
}

function signed(topic: string, challenge: string, fields = {}, nonce = 'a'.repeat(12)): object {
  const key = { id: 1, key: keyBytes(1) };
  const transaction = signCommand(nodeCrypto, key, { topic, fields, challenge, nonce });
  return { ...fields, transaction };
}

describe('the format', () => {
  test('the example in the manual follows from its description, and matches Roost', () => {
    const manual = readFileSync(
      join(import.meta.dirname, '../../../docs/reference/mqtt.md'),
      'utf8',
    );
    const [, topic, json] = /^(roost\/\S+) +(\{"transaction":"sig1\.1\.\w.*)$/m.exec(manual)!;
    const { transaction, ...fields } = JSON.parse(json!);
    const head = transaction.slice(0, transaction.lastIndexOf('.'));
    const key = Buffer.from(hkdfSync('sha256', keyBytes(1), '', 'roost v1 command', 32));
    const text = `${head}\n${topic}\nchange=${fields.change}\nby=${fields.by}`;
    const tag = createHmac('sha256', key).update(text).digest('hex').slice(0, 24);
    expect(transaction).toBe(`${head}.${tag}`);
    const { challenge, nonce } = parseSignature(transaction)!;
    expect(signed(topic!, challenge, fields, nonce)).toEqual({ ...fields, transaction });
  });

  test('the longest signature fits the 64 characters that every release accepts', async () => {
    const r1 = new Recipient(['hold']);
    r1.ring = ringOf([255]);
    const { zones } = folder({ 'swarm.key': keyFile(r1.ring) });
    expect(await send(r1, 'hold', {}, zones)).toMatchObject({ error: null });
    expect(r1.received.at(-1)!.transaction).toHaveLength(63);
  });

  test('a change to any character of a signature prevents the command', async () => {
    const r1 = new Recipient(['hold']);
    const { transaction } = signed(topicOf('hold'), await r1.challenge()) as CommandPayload;
    const edits = fc.tuple(fc.nat(transaction.length), fc.nat(2), fc.string({ maxLength: 2 }));
    await fc.assert(
      fc.property(edits, async ([at, length, text]) => {
        const edited = transaction.slice(0, at) + text + transaction.slice(at + length);
        fc.pre(edited !== transaction);
        expect((await r1.receive('hold', { transaction: edited })).error).not.toBeNull();
      }),
      { seed: SEED, numRuns: 1000 },
    );
    expect(r1.executed).toEqual([]);
    expect(await r1.receive('hold', { transaction })).toEqual({ error: null });
  });
});

describe('a member', () => {
  test('executes a signed command once, and logs no refusal for the first attempt', async () => {
    const r1 = new Recipient(['repair']);
    const fields = { ...REPAIR, by: 'Zoë', reason: ' two  spaces 🤖' };
    expect(await send(r1, 'member', fields)).toMatchObject({ error: null, isSigned: true });
    expect(r1.executed).toMatchObject([fields]);
    expect(r1.log).toEqual([]);
  });

  test.each([
    ['swarm', 'roost/shed/robots/r1/cmd/release', {}],
    ['recipient', topicOf('release', 'r2'), {}],
    ['command', topicOf('hold'), {}],
    ['pad', topicOf('release'), { pad: 'p2' }],
    ['missing pad', topicOf('release'), { pad: null }],
    ['sender', topicOf('release'), { by: 'eve' }],
    ['reason', topicOf('release'), { reason: '' }],
  ])('refuses a signature that was made for another %s', async (_what, topic, edit) => {
    const r1 = new Recipient();
    const payload = { ...signed(topic, await r1.challenge(), { pad: 'p1', by: 'bob' }), ...edit };
    expect(await r1.receive('release', payload)).toMatchObject({ code: 'wrong-signature' });
    expect(r1.executed).toEqual([]);
    expect(r1.log).toEqual([expect.stringContaining('[wrong-signature]')]);
  });

  test.each([
    ['member', { change: 'remove r2' }, REPAIR],
    ['travel', { zone: 'east' }, { zone: 'west' }],
  ])('refuses %s with another argument than the signed one', async (verb, fields, edit) => {
    const r1 = new Recipient();
    const payload = { ...signed(topicOf(verb), await r1.challenge(), fields), ...edit };
    expect(await r1.receive(verb, payload)).toMatchObject({ code: 'wrong-signature' });
  });

  test.each<[string, string, (r1: Recipient) => unknown]>([
    ['immediately', 'replayed', () => {}],
    ['after a restart', 'stale-challenge', (r1) => r1.restart()],
    [
      'under the next challenge',
      'replayed',
      (r1) => {
        r1.nowMs += CHALLENGE_LIFE_MS / 2;
        return r1.challenge();
      },
    ],
    [
      'after more commands than it remembers',
      'stale-challenge',
      async (r1) => {
        for (let sent = 0; sent < MAX_USES + 1; sent += 1)
          expect(await send(r1, 'resume')).toMatchObject({ error: null });
      },
    ],
  ])('refuses a replay %s', async (_when, code, meanwhile) => {
    const r1 = new Recipient();
    await send(r1, 'hold');
    const [first, second] = r1.received;
    await meanwhile(r1);
    expect(await r1.receive('hold', first!)).toMatchObject({ code: 'stale-challenge' });
    expect(await r1.receive('hold', second!)).toMatchObject({ code });
    expect(r1.executed.filter(({ verb }) => verb === 'hold')).toHaveLength(1);
  });

  test('refuses a command that was withheld for two minutes', async () => {
    const r1 = new Recipient();
    const payload = signed(topicOf('hold'), await r1.challenge());
    r1.nowMs += 120_000;
    expect(await r1.receive('hold', payload)).toMatchObject({ code: 'stale-challenge' });
  });

  test('accepts a challenge although other clients keep asking for one', async () => {
    const r1 = new Recipient();
    const payload = signed(topicOf('hold'), await r1.challenge());
    r1.nowMs += 119_000;
    for (let asked = 0; asked < 2 * MAX_USES; asked += 1) await r1.challenge();
    expect(await r1.receive('hold', payload)).toEqual({ error: null });
  });

  test('gives a redelivered command the result of the copy that is still in progress', async () => {
    const r1 = new Recipient();
    const stored = Promise.withResolvers<CommandOutcome>();
    r1.outcome = stored.promise;
    const payload = signed(topicOf('hold'), await r1.challenge());
    const replies = Promise.all([r1.receive('hold', payload), r1.receive('hold', payload)]);
    stored.resolve({ status: 'ok' });
    expect(await replies).toEqual([{ error: null }, { error: null }]);
    expect(r1.executed).toHaveLength(1);
  });

  test.each<[SwarmConfig['signedCommands'], string, object, boolean]>([
    [[], 'member', REPAIR, false],
    [['stop'], 'member', REPAIR, false],
    [[], 'member', { change: '  repair  7 replace r2 ' }, false],
    [[], 'member', { change: 'repair 0 add r3 3 3' }, false],
    [[], 'member', { change: 'repair 2 join r1' }, false],
    [[], 'member', { change: 'remove repair' }, true],
    [['repair'], 'stop', {}, true],
    [['hold'], 'disable', {}, false],
    [['park'], 'disable', {}, false],
    [['resume'], 'enable', {}, false],
    [['resume'], 'disable', {}, true],
    [['member'], 'member', REPAIR, false],
    [['member'], 'member', { change: 'remove r2' }, false],
    [['repair', 'stop'], 'stop', {}, false],
  ])('with %j, an unsigned %s %j is accepted: %s', async (names, verb, fields, isAccepted) => {
    const r1 = new Recipient(names);
    const { code } = await r1.receive(verb, fields);
    expect([code, r1.executed.length]).toEqual(
      isAccepted ? [undefined, 1] : ['signature-required', 0],
    );
  });
});

describe('a sender', () => {
  const own = keyFile(ringOf([1]), 'r2');
  test.each<[string, Record<string, string>, string?]>([
    ["the administrator's key file", { 'swarm.key': keyFile(ringOf([1])) }],
    ["a member's key file", { 'swarm.key': own }],
    ['the only file that matches %id', { 'r2.key': own }, '{ file: ./%id.key }'],
    ['the file of identical robots', { 'robot.key': plainKey() }, '{ file: ./%id.key }'],
    ['an environment variable', {}, '{ env: YARD_KEY }'],
  ])('signs with %s', async (_what, files, key) => {
    const { zones } = folder(files, MAIN, key);
    const reply = await send(new Recipient(['stop']), 'stop', {}, zones, { YARD_KEY: plainKey() });
    expect(reply).toMatchObject({ error: null, warnings: [] });
  });

  test('on a board signs with the key that its member received in a rotation', async () => {
    const r1 = new Recipient(['stop']);
    r1.ring = ringOf([3]);
    const { zones } = folder({ 'swarm.key': own, 'state/r2.keys': keyFile(r1.ring, 'r2') });
    expect(await send(r1, 'stop', {}, zones)).toMatchObject({ error: null });
  });

  test.each<[string, (path: string) => void]>([
    ['missing', () => {}],
    ['damaged', (path) => writeFileSync(path, 'abc', { mode: 0o600 })],
    ['a pipe', (path) => execFileSync('mkfifo', ['-m', '600', path])],
    [
      'readable by others',
      (path) => {
        writeFileSync(path, plainKey());
        chmodSync(path, 0o644);
      },
    ],
  ])(
    'whose key file is %s sends unsigned, and names the file if that fails',
    async (_how, make) => {
      const { path, zones } = folder({});
      make(join(path, 'swarm.key'));
      const r1 = new Recipient(['stop']);
      expect(await send(r1, 'hold', {}, zones)).toMatchObject({ error: null, warnings: [] });
      expect(r1.received).toEqual([{ transaction: 't' }]);
      expect(await send(r1, 'stop', {}, zones)).toMatchObject({
        code: 'signature-required',
        error: expect.stringContaining('swarm.key'),
      });
    },
  );

  test.each<[string, string, KeyRing, string]>([
    ['the same key ID', MAIN, ringOf([1]), 'wrong-signature'],
    ['another key ID', MAIN, ringOf([2]), 'unknown-key'],
    ['another zone', MAIN.replace('main', 'shed'), ringOf([1]), 'wrong-signature'],
    ['other members', MAIN.replace('r1', 'r9'), ringOf([1]), 'wrong-signature'],
  ])('with the key of another swarm and %s is refused', async (_what, body, ring, code) => {
    const r1 = new Recipient();
    r1.ring = ring;
    const { zones } = folder({ 'swarm.key': plainKey(1) }, body);
    expect(await send(r1, 'stop', {}, zones)).toMatchObject({ code });
    expect(r1.executed).toEqual([]);
  });

  test.each<[string, KeyRing, KeyRing]>([
    ['before the member has the new key', ringOf([1, 2], 1), ringOf([1])],
    ['before the member switches', ringOf([1, 2], 2), ringOf([1, 2], 1)],
    ['that left the member out', ringOf([1, 2], 2), ringOf([1])],
    ['that the member has completed', ringOf([1, 2], 1), ringOf([2])],
  ])('signs during a rotation %s', async (_when, senders, members) => {
    const r1 = new Recipient(['stop']);
    r1.ring = members;
    const { zones } = folder({ 'swarm.key': keyFile(senders) });
    expect(await send(r1, 'stop', {}, zones)).toMatchObject({ error: null, warnings: [] });
  });

  test.each([
    ['member', 2, 1, 'roost rotate --again'],
    ['sender', 1, 2, 'out of date'],
  ])('when the %s missed a rotation, only required signatures fail', async (_who, a, b, fix) => {
    const r1 = new Recipient(['repair']);
    r1.ring = ringOf([b]);
    const { zones } = folder({ 'swarm.key': keyFile(ringOf([a])) });
    const advice = expect.stringContaining(fix);
    expect(await send(r1, 'hold', {}, zones)).toMatchObject({ error: null, warnings: [advice] });
    expect(await send(r1, 'member', REPAIR, zones)).toMatchObject({
      code: 'unknown-key',
      error: advice,
    });
    expect(r1.executed).toMatchObject([{ verb: 'hold' }]);
  });

  describe('reaches a robot that visits another zone', () => {
    const EAST =
      '  east: { robots: [{ id: r1, board: virtual }], pads: [{ id: p1, board: virtual }] }';
    const WEST =
      '  west: { robots: [{ id: r2, board: virtual }, { id: r1, visitor: true, board: virtual }], pads: [{ id: p2, board: virtual }] }';
    const keys = { 'east.key': plainKey(), 'west.key': plainKey(1) };
    const zonesOf = (files: Record<string, string>, ...lines: string[]) =>
      folder(files, ['zones:', ...lines].join('\n'), '{ file: ./%zone.key }').zones;
    test.each<[string, Record<string, string>, string[], boolean]>([
      ["with that zone's key", keys, [EAST, WEST], true],
      ["with only that zone's key", { 'west.key': plainKey(1) }, [EAST, WEST], true],
      ["without that zone's key", { 'east.key': plainKey() }, [EAST, WEST], false],
      ['without that zone in its file', keys, [EAST], false],
    ])('%s', async (_how, files, lines, isSigned) => {
      const r1 = new Recipient([], zonesOf(keys, EAST, WEST)[1]);
      r1.ring = ringOf([1], 1, 1, 'west');
      const reply = await send(r1, 'hold', {}, zonesOf(files, ...lines));
      expect(reply).toMatchObject({ error: null, isSigned });
    });
  });

  test('that keeps running reads its key file again after a second', async () => {
    const now = vi.spyOn(performance, 'now').mockReturnValue(0);
    onTestFinished(() => now.mockRestore());
    const { path, zones } = folder({ 'swarm.key': plainKey() });
    const signer = commandSigner(zones, () => {});
    const r1 = new Recipient(['hold']);
    const command = { recipient: 'r1', topic: topicOf('hold'), payload: { transaction: 't' } };
    const hold = () => signer(command, (payload) => r1.receive('hold', payload));
    expect(await hold()).toEqual({ error: null });
    r1.ring = ringOf([2]);
    writeFileSync(join(path, 'swarm.key'), keyFile(r1.ring));
    now.mockReturnValue(1000);
    expect(await hold()).toEqual({ error: null });
  });

  test('signs again if the member restarts after issuing its challenge', async () => {
    const r1 = new Recipient(['hold']);
    const command = { recipient: 'r1', topic: topicOf('hold'), payload: { transaction: 't' } };
    const reply = await commandSigner(HOME, () => {})(command, (payload) => {
      if (r1.received.length === 1) r1.restart();
      return r1.receive('hold', payload);
    });
    expect([reply, r1.executed.length]).toEqual([{ error: null }, 1]);
  });

  test('stops after three attempts, whatever the replies contain', async () => {
    const offer = fc.record({
      challenge: fc.oneof(fc.constant('0'.repeat(16)), fc.string()),
      zone: fc.constantFrom('main', 'east'),
      visitor: fc.boolean(),
      namespace: fc.string(),
      keyIds: fc.array(fc.nat(3)),
      required: fc.boolean(),
    });
    const command = { recipient: 'r1', topic: topicOf('hold'), payload: { transaction: 't' } };
    await fc.assert(
      fc.property(fc.oneof(offer, fc.jsonValue()), async (data) => {
        const lengths: number[] = [];
        await commandSigner(HOME, () => {})(command, async ({ transaction }) => {
          lengths.push(transaction.length);
          return { error: 'again', code: 'stale-challenge', data };
        });
        expect(lengths.length).toBeLessThanOrEqual(3);
        expect(Math.max(...lengths)).toBeLessThanOrEqual(64);
      }),
      { seed: SEED, numRuns: 300 },
    );
  });
});
