/** The gateway between members that only have a radio, and a real broker. */
import { connect as connectMqtt, type MqttClient } from 'mqtt';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { nodeCrypto } from '../../../../../firmware/platform/crypto.ts';
import { Gateway } from '../../../../../firmware/telemetry/gateway/gateway.ts';
import { CommandReceiver } from '../../../../../firmware/telemetry/gateway/reports/command-receiver.ts';
import { ReportSource } from '../../../../../firmware/telemetry/gateway/reports/report-source.ts';
import type { ReportTimes } from '../../../../../firmware/telemetry/gateway/reports/times.ts';
import { createTelemetry } from '../../../../../firmware/telemetry/telemetry.ts';
import { Schedule } from '../../../../../sim/world/schedule.ts';
import type { MemberIndex } from '../../../../../src/protocol/index.ts';
import { PRIORITIES } from '../../../../../src/radio/report-pace.ts';
import { FrameCodec } from '../../../../../src/wire/frame.ts';
import type { ServiceFrame } from '../../../../../src/wire/service-frames.ts';
import {
  COUNTS,
  P1,
  R3,
  ROSTER,
  record,
  stateOf,
} from '../../../../firmware/telemetry/gateway/reports/stage.ts';
import { type Mosquitto, startMosquitto } from '../../../../support/mosquitto.ts';
import { startTcpProxy, type TcpProxy } from '../../../../support/tcp-proxy.ts';
import { until } from '../../../../support/until.ts';

/** In a hurry. */
const TIMES: ReportTimes = {
  pieceEveryMs: 2,
  reportEveryMs: 20,
  stateEveryMs: 200,
  countsEveryMs: 60,
  silenceMs: 900,
  commandEveryMs: 30,
  commandWithinMs: 450,
};

const TICK_MS = 5;

const codec = new FrameCodec({
  crypto: nodeCrypto,
  swarmKey: new Uint8Array(32).fill(5),
  keyId: 1,
  swarm: 'orchard',
  zone: 'east',
  roster: ROSTER,
});

let broker: Mosquitto;
let proxy: TcpProxy;
let watcher: MqttClient;
let timeline: Schedule;
let ticker: NodeJS.Timeout;
let gateway: Gateway;
let seen: { topic: string; text: string; retained: boolean }[];
let warnings: string[];
let radio: Bus;

/** A radio that everybody hears, as frames. */
class Bus {
  /** Frames of asides of this kind are lost while this is above 0, one by one. */
  readonly losses: Partial<Record<ServiceFrame['kind'], number>> = {};
  readonly hearers: ((from: MemberIndex, serviceFrame: ServiceFrame, boot: number) => void)[] = [];
  private sequence = 0;

  seal(source: MemberIndex, serviceFrame: ServiceFrame): Uint8Array {
    this.sequence += 1;
    return codec.seal({ source, boot: 4, sequence: this.sequence }, serviceFrame)!;
  }

  send(bytes: Uint8Array): void {
    const frame = codec.open(bytes);
    if (typeof frame === 'string') throw new Error(frame);
    const serviceFrame = frame.message as ServiceFrame;
    const loss = this.losses[serviceFrame.kind] ?? 0;
    this.losses[serviceFrame.kind] = Math.max(0, loss - 1);
    if (loss > 0) return;
    for (const hear of this.hearers) hear(frame.source, serviceFrame, frame.boot);
  }
}

/** A member with a radio and nothing else. */
class Member {
  readonly obeyed: string[] = [];
  error: string | null = null;
  state = stateOf();
  on = true;
  readonly source: ReportSource;

  constructor(self: MemberIndex) {
    this.source = new ReportSource({
      roster: ROSTER,
      self,
      gateway: P1,
      times: TIMES,
      timeline,
      describe: () => this.state,
      counts: () => COUNTS,
      seal: (report) => radio.seal(self, report),
      wake: () => {
        for (let frame = this.next(); frame; frame = this.next()) radio.send(frame);
      },
    });
    const obeying = new CommandReceiver({
      self,
      gateway: P1,
      say: (reply) => radio.send(radio.seal(self, reply)),
      obey: ({ verb }, done) => {
        this.obeyed.push(verb);
        done(this.error);
      },
    });
    radio.hearers.push((from, serviceFrame, boot) => {
      if (this.on && serviceFrame.kind === 'command') obeying.hear(from, boot, serviceFrame);
    });
    this.source.setLink(true);
  }

  private next(): Uint8Array | null {
    for (const priority of this.on ? PRIORITIES : []) {
      const frame = this.source.next(priority);
      if (frame) return frame;
    }
    return null;
  }

  change(change: Record<string, unknown>): void {
    this.state = stateOf(change);
    this.source.changed();
  }
}

const STARTED_MS = Date.now();

beforeAll(async () => {
  broker = await startMosquitto();
});
afterAll(() => broker.dispose());

beforeEach(async () => {
  seen = [];
  warnings = [];
  timeline = new Schedule();
  // Time advances only while this process runs, so a stall never looks like a silent member.
  ticker = setInterval(() => timeline.run(timeline.nowMs + TICK_MS), TICK_MS);
  radio = new Bus();
  proxy = await startTcpProxy(broker.port);
  watcher = await watch();
  gateway = new Gateway({
    url: `mqtt://127.0.0.1:${proxy.port}`,
    swarm: 'orchard',
    zone: 'east',
    roster: ROSTER,
    self: P1,
    times: TIMES,
    timeline,
    clock: { wallMs: () => Date.now(), monoMs: () => performance.now() },
    open: (options) =>
      createTelemetry({
        ...options,
        timing: { stateEveryMs: 1000, firstRetryMs: 20, longestRetryMs: 50 },
      }),
    wake() {
      const command = gateway.nextCommand();
      if (command) radio.send(radio.seal(P1, command));
    },
    onDrop: (reason) => void warnings.push(`drop ${reason}`),
    log: { info() {}, warn: (message) => void warnings.push(message) },
  });
  radio.hearers.push((from, serviceFrame, boot) =>
    gateway.onServiceFrame(from, serviceFrame, boot),
  );
});

afterEach(async () => {
  clearInterval(ticker);
  await gateway.close();
  await proxy.close();
  for (const id of ['robots/r3', 'robots/r1'])
    for (const topic of ['availability', 'state'])
      await watcher.publishAsync(`roost/orchard/${id}/${topic}`, '', { retain: true, qos: 1 });
  await watcher.endAsync(true);
});

async function watch(): Promise<MqttClient> {
  const client = connectMqtt(broker.url, { reconnectPeriod: 30 });
  client.on('message', (topic, payload, { retain }) => {
    const text = payload.toString();
    if (text !== '')
      seen.push({ topic: topic.replace('roost/orchard/', ''), text, retained: retain });
  });
  await client.subscribeAsync('roost/#', { qos: 1 });
  return client;
}

const textsOn = (topic: string) =>
  seen.filter((message) => message.topic === topic).map(({ text }) => text);
const jsonOn = (topic: string) =>
  textsOn(topic).map((text) => JSON.parse(text) as Record<string, unknown>);
/** The availability of a member, without the periodic repetitions of `online`. */
const changesOf = (id: string) =>
  textsOn(`${id}/availability`).filter(
    (text, at, all) => text !== 'online' || all[at - 1] !== text,
  );
const isNow = (id: string, what: string) =>
  until(`${id} is ${what}`, () => textsOn(`${id}/availability`).at(-1) === what);

describe('the reports of members', () => {
  test("appear on the members' own topics", async () => {
    // Counters are no change, so they arrive with the refresh.
    const member = new Member(R3);
    await until('all of it is there', () =>
      jsonOn('robots/r3/state').some(({ frames }) => 'hello' in (frames as { sent: object }).sent),
    );
    expect(jsonOn('robots/r3/state').at(-1)).toEqual({
      v: 1,
      id: 'r3',
      zone: 'east',
      ...stateOf(),
      frames: COUNTS,
      t: expect.any(Number),
      mono: expect.any(Number),
      via: 'p1',
    });
    member.change({ phase: 'charging', battery: 12 });
    await until('the change is there', () =>
      jsonOn('robots/r3/state').some(({ phase }) => phase === 'charging'),
    );
    const fence = { pad: 'p1', epoch: 5, fence: [5, 31] };
    member.source.note(record('enter', { ...fence, until: 900 }, 3));
    member.source.note(record('exit', { ...fence, reason: 'done' }, 4));
    await until('both events are there', () => textsOn('robots/r3/event').length === 2);
    expect(jsonOn('robots/r3/event')).toMatchObject([
      { v: 1, from: 'r3', boot: 4, seq: 3, event: 'enter', ...fence, via: 'p1' },
      { seq: 4, event: 'exit', reason: 'done' },
    ]);
    const [enter] = jsonOn('robots/r3/event') as { t: number; until: number; mono: number }[];
    expect(enter!.t).toBeGreaterThan(STARTED_MS - 60_000);
    expect(enter!.t).toBeLessThan(Date.now() + 60_000);
    expect(enter!.until - enter!.mono).toBeCloseTo(400);
    expect(warnings).toEqual([]);
  });

  test('include why a robot waits, as state and as event', async () => {
    const member = new Member(R3);
    await isNow('robots/r3', 'online');
    const waiting = { pad: 'p1', reason: 'pad-starting', position: 1, secondsLeft: 170 };
    member.change({ phase: 'waiting', waiting });
    member.source.note(record('waiting', waiting));
    const state = () => jsonOn('robots/r3/state').at(-1);
    await until(
      'both are there',
      () => !!state()?.waiting && textsOn('robots/r3/event').length > 0,
    );
    expect(state()!.waiting).toEqual(waiting);
    expect(jsonOn('robots/r3/event')).toMatchObject([{ event: 'waiting', ...waiting }]);
  });

  test('are retained for availability and state', async () => {
    new Member(R3);
    await isNow('robots/r3', 'online');
    await until('it is shown', () => textsOn('robots/r3/state').length > 0);
    seen = [];
    const late = await watch();
    await until('both are found', () =>
      ['availability', 'state'].every((topic) =>
        seen.some((one) => one.topic === `robots/r3/${topic}` && one.retained),
      ),
    );
    await late.endAsync(true);
  });
});

describe('availability', () => {
  test('a member is offline while it is not heard, and online afterward', async () => {
    const member = new Member(R3);
    new Member(0);
    await isNow('robots/r3', 'online');
    await isNow('robots/r1', 'online');
    member.on = false;
    await isNow('robots/r3', 'offline');
    expect(changesOf('robots/r1')).toEqual(['online']);
    member.on = true;
    member.source.changed();
    await isNow('robots/r3', 'online');
    expect(changesOf('robots/r3')).toEqual(['online', 'offline', 'online']);
  });

  test('the last wills mark all members offline when the gateway is disconnected', async () => {
    const member = new Member(R3);
    new Member(0);
    await isNow('robots/r3', 'online');
    await isNow('robots/r1', 'online');
    proxy.cut();
    await isNow('robots/r3', 'offline');
    await isNow('robots/r1', 'offline');
    member.change({ battery: 3 });
    proxy.heal();
    await isNow('robots/r3', 'online');
    await until('the newest is shown', () =>
      jsonOn('robots/r3/state').some(({ battery }) => battery === 3),
    );
  });

  test('a gateway that stops gracefully marks all members offline', async () => {
    new Member(R3);
    new Member(0);
    await isNow('robots/r3', 'online');
    await isNow('robots/r1', 'online');
    await gateway.close();
    await isNow('robots/r3', 'offline');
    await isNow('robots/r1', 'offline');
  });
});

describe('commands', () => {
  const send = (verb: string, transaction: string) =>
    watcher.publishAsync(`roost/orchard/robots/r3/cmd/${verb}`, JSON.stringify({ transaction }), {
      qos: 1,
    });
  const reply = async (verb: string) => {
    await until('it is answered', () => textsOn(`robots/r3/cmd/${verb}/reply`).length > 0);
    return jsonOn(`robots/r3/cmd/${verb}/reply`);
  };

  test('reach the member, and its answer comes back', async () => {
    const member = new Member(R3);
    await isNow('robots/r3', 'online');
    await send('hold', 't1');
    expect(await reply('hold')).toEqual([
      { status: 'ok', data: {}, error: null, transaction: 't1' },
    ]);
    expect(member.obeyed).toEqual(['hold']);
    member.error = 'a test refusal';
    await send('charge', 't2');
    expect(await reply('charge')).toEqual([
      { status: 'error', data: null, error: 'a test refusal', transaction: 't2' },
    ]);
  });

  test.each(['command', 'reply'] as const)(
    'whose %s is lost twice are carried out once',
    async (kind) => {
      const member = new Member(R3);
      await isNow('robots/r3', 'online');
      radio.losses[kind] = 2;
      await send('charge', 't1');
      expect(await reply('charge')).toMatchObject([{ status: 'ok', transaction: 't1' }]);
      expect(member.obeyed).toEqual(['charge']);
      expect(radio.losses[kind]).toBe(0);
    },
  );

  test('to an unreachable member get an error from the gateway', async () => {
    const member = new Member(R3);
    await isNow('robots/r3', 'online');
    radio.losses.command = 99;
    await send('charge', 't1');
    expect(await reply('charge')).toEqual([
      {
        status: 'error',
        data: null,
        error: expect.stringMatching(/\br3\b.* 1 s/),
        transaction: 't1',
      },
    ]);
    expect(member.obeyed).toEqual([]);
  });
});
