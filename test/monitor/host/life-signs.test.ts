/** What the owner's phone shows about the hub, over days of virtual time. */

import { mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { loadZones } from '../../../firmware/config/index.ts';
import { openTargets } from '../../../monitor/host/notify-targets.ts';
import { type LifeSign, openLifeSigns } from '../../../monitor/host/open-notifier.ts';
import { topicUrl } from '../../contracts/ntfy.ts';
import { NtfyDouble, type NtfySettings } from '../../support/ntfy-double.ts';
import { scratchFolder } from '../../support/scratch.ts';

const scratch = scratchFolder();
const STEP_MS = 10_000;
const DAY = 24 * 60;
const OFFLINE = 'orchard: The hub p1 has not been heard from for 30 minutes';
const BACK = 'orchard: Cleared: The hub p1 has not been heard from';
const UNMONITORED = 'orchard: You will not be notified if the hub p1 fails';

/** A monitor's computer. Its wall clock is years behind that of the server. */
class Computer {
  readonly ntfy: NtfyDouble;
  readonly folder = mkdtempSync(join(scratch, 'hub-'));
  readonly logged: string[] = [];
  notify: unknown;
  hub = 'hub: p1';
  isOnHub = true;
  isSwarmStopped = false;
  private signs: LifeSign[] = [];
  private uptimeMs = 0;
  private readonly outbox: (() => Promise<unknown>)[] = [];

  constructor(ntfy: NtfyDouble) {
    this.ntfy = ntfy;
    this.notify = topicUrl(ntfy.url);
  }

  get titles(): unknown[] {
    return this.ntfy.delivered.map(({ title }) => title);
  }

  start(): this {
    const file = join(this.folder, 'swarm.yaml');
    const lines = [
      ...['swarm: orchard', 'zone: east', 'key: { file: ./swarm.key }', this.hub, 'state: ./state'],
      'radio: [{ mqtt: "mqtt://hub.invalid" }, { udp: "%id.invalid:7440" }]',
      'telemetry: { mqtt: "mqtt://hub.invalid" }',
      'robots: [{ ids: r1..2, board: virtual }]',
      'pads: [{ id: p1, board: virtual }]',
      `notify: ${JSON.stringify(this.notify)}`,
    ];
    writeFileSync(file, lines.join('\n'));
    const zones = loadZones(file, { env: {} });
    const log = (text: string) => void this.logged.push(text);
    this.uptimeMs = 0;
    this.signs = openLifeSigns({
      ...{ zones, targets: openTargets(zones, []), isOnHub: this.isOnHub },
      ...{ log: { info: log, warn: log }, nowMs: () => this.uptimeMs },
      notifier: { sendTo: (target, note) => void this.outbox.push(() => target.send(note)) },
    });
    return this;
  }

  async stop(): Promise<void> {
    await Promise.all(this.signs.map((sign) => sign.close()));
    this.cutPower();
  }

  cutPower(): void {
    this.signs = [];
  }

  async run(minutes: number): Promise<void> {
    for (let ms = 0; ms < minutes * 60_000; ms += STEP_MS) {
      for (const sign of this.signs) await sign.tick(this.isSwarmStopped);
      for (const send of this.outbox.splice(0)) await send();
      this.uptimeMs += STEP_MS;
      this.ntfy.nowMs += STEP_MS;
    }
  }
}

async function newHub(settings?: NtfySettings): Promise<Computer> {
  return new Computer(await new NtfyDouble(settings).start());
}

async function runningHub(minutes = 5, settings?: NtfySettings): Promise<Computer> {
  const hub = (await newHub(settings)).start();
  await hub.run(minutes);
  return hub;
}

describe('with ntfy', () => {
  test('a healthy hub sends nothing, and uses 72 messages a day', async () => {
    const hub = await runningHub(DAY - 1);
    expect([hub.titles, hub.ntfy.usedToday]).toEqual([[], 72]);
  });

  test.each([1, 19, 21])(
    'a power cut after %i minutes is reported once, within 30',
    async (uptime) => {
      const hub = await runningHub(uptime);
      hub.cutPower();
      await hub.run(30);
      expect(hub.ntfy.delivered).toMatchObject([{ title: OFFLINE, priority: 5 }]);
      await hub.run(DAY);
      await hub.start().run(60);
      expect(hub.titles).toEqual([OFFLINE, BACK]);
    },
  );

  test('the messages say what follows for charging', async () => {
    const hub = await runningHub();
    hub.cutPower();
    await hub.run(60);
    await hub.start().run(1);
    expect(hub.ntfy.delivered.map(({ message }) => message).join('\n\n')).toMatchInlineSnapshot(`
      "Critical: The hub p1 has not been heard from for 30 minutes
      - If the hub p1 is off, no charge can start at p1
      - If it has only lost its internet connection, charging continues
      - It cannot send other alarms here until it is back
      Check the power and network of p1.

      Cleared: The hub p1 has not been heard from
      The hub p1 is back."
    `);
  });

  test('the news of a return waits until ntfy has had time to deliver the report', async () => {
    const hub = await runningHub(1);
    hub.cutPower();
    await hub.run(29);
    await hub.start().run(1);
    const [offline, back] = hub.ntfy.delivered;
    expect(back!.time - offline!.time).toBeGreaterThan(10);
  });

  test('a second failure is a new notification, which makes a sound again', async () => {
    const hub = await runningHub();
    for (const _ of [1, 2]) {
      hub.cutPower();
      await hub.run(60);
      await hub.start().run(1);
    }
    expect(hub.titles).toEqual([OFFLINE, BACK, OFFLINE, BACK]);
    expect(hub.ntfy.delivered[0]!.sequence_id).not.toBe(hub.ntfy.delivered[2]!.sequence_id);
  });

  test('a monitor that crashes every minute sends nothing, and uses no more messages', async () => {
    const hub = await newHub();
    for (let minute = 0; minute < 59; minute += 1) await hub.start().run(1);
    expect([hub.titles, hub.ntfy.usedToday]).toEqual([[], 3]);
  });

  test('a graceful stop sends nothing, however long it lasts', async () => {
    const hub = await runningHub();
    await hub.stop();
    await hub.run(2 * DAY);
    await hub.start().run(1);
    expect([hub.titles, hub.ntfy.scheduled.length]).toEqual([[], 1]);
  });

  test('a stop during the first request leaves no message behind', async () => {
    const hub = (await newHub()).start();
    await Promise.all([hub.run(0.1), hub.stop()]);
    expect(hub.ntfy.requests.map((line) => line.split(' ')[0])).toEqual(['GET', 'POST', 'DELETE']);
    expect(hub.ntfy.scheduled).toEqual([]);
  });

  test('after roost shutdown, the hub may lose its power until the swarm runs again', async () => {
    const hub = await runningHub();
    hub.isSwarmStopped = true;
    await hub.run(0.1);
    hub.cutPower();
    await hub.run(DAY);
    await hub.start().run(60);
    expect([hub.titles, hub.ntfy.scheduled]).toEqual([[], []]);
    hub.isSwarmStopped = false;
    await hub.run(0.1);
    expect(hub.ntfy.scheduled).toHaveLength(1);
  });

  test('a changed topic moves the message', async () => {
    const hub = await runningHub();
    await hub.stop();
    hub.notify = topicUrl(hub.ntfy.url, 'other');
    await hub.start().run(120);
    expect([hub.titles, hub.ntfy.scheduled]).toMatchObject([[], [{ topic: 'other' }]]);
  });

  test('a monitor on a laptop schedules nothing, and cancels nothing', async () => {
    const hub = await runningHub();
    const laptop = Object.assign(new Computer(hub.ntfy), { isOnHub: false }).start();
    const before = hub.ntfy.requests.length;
    hub.cutPower();
    await laptop.run(60);
    await laptop.stop();
    expect([hub.titles, hub.ntfy.requests.length]).toEqual([[OFFLINE], before]);
  });

  test.each(['unreachable', 'request-limit', 'proxy-404', 'lost'] as const)(
    'the fault %s for 7 minutes sends nothing',
    async (fault) => {
      const hub = await runningHub(19.5);
      hub.ntfy.fault = () => fault;
      await hub.run(7);
      hub.ntfy.fault = null;
      await hub.run(120);
      expect([hub.titles, hub.ntfy.scheduled.length]).toEqual([[], 1]);
    },
  );

  test('a long internet outage is reported, and its end within 5 minutes', async () => {
    const hub = await runningHub();
    hub.ntfy.fault = () => 'unreachable';
    await hub.run(600);
    hub.ntfy.fault = null;
    await hub.run(5.5);
    expect(hub.titles).toEqual([OFFLINE, BACK]);
    expect(hub.logged.filter((line) => line.startsWith('cannot'))).toHaveLength(1);
  });

  test('a postponement whose reply was lost is not delivered after the return', async () => {
    const hub = await runningHub(19.5);
    hub.ntfy.fault = ({ method }) => (method === 'POST' ? 'lost' : null);
    await hub.run(0.6);
    hub.ntfy.fault = () => 'unreachable';
    await hub.run(15);
    hub.ntfy.fault = null;
    await hub.run(120);
    expect(hub.titles).not.toContain(OFFLINE);
  });

  test('alarms that use up the daily limit cause no false report', async () => {
    const hub = await runningHub();
    // The notifier sends at most one message a minute.
    for (let minute = 0; minute < 300; minute += 1) {
      hub.ntfy.use(1);
      await hub.run(1);
    }
    expect(hub.ntfy.usedToday).toBe(250);
    await hub.run(DAY - 300 + 20);
    expect(hub.titles).toEqual([]);
    hub.cutPower();
    await hub.run(30);
    expect(hub.titles).toEqual([OFFLINE]);
  });

  test('a hub that fails while few messages are left is reported a day later', async () => {
    const hub = await runningHub();
    hub.ntfy.use(200);
    await hub.run(60);
    expect(hub.ntfy.usedToday).toBe(202);
    hub.cutPower();
    await hub.run(DAY + 60);
    expect(hub.titles).toEqual([OFFLINE.replace('30 minutes', '25 hours')]);
  });

  test('a server before 2.16 causes one notice, and is used once it has been updated', async () => {
    const hub = await newHub();
    hub.ntfy.hasSequenceIds = false;
    await hub.start().run(DAY);
    await hub.stop();
    await hub.start().run(DAY);
    expect([hub.titles, hub.ntfy.scheduled]).toEqual([[UNMONITORED], []]);
    hub.ntfy.hasSequenceIds = true;
    await hub.run(61);
    expect(hub.ntfy.scheduled).toHaveLength(1);
  });

  test('a server that refuses the longer delay causes a notice instead of a false report', async () => {
    const hub = await runningHub(5, { maxDelayS: 3600 });
    hub.ntfy.use(200);
    await hub.run(180);
    expect(hub.titles).toEqual([UNMONITORED]);
  });

  test('a webhook that accepts any request never gets the message', async () => {
    const hub = await newHub();
    hub.ntfy.fault = () => 'catch-all';
    await hub.start().run(120);
    await hub.stop();
    expect(new Set(hub.ntfy.requests)).toEqual(new Set(['GET /v1/account']));
  });

  test('neither the log nor the state has the topic', async () => {
    const hub = await newHub();
    hub.notify = topicUrl(hub.ntfy.url, 'SECRET');
    await hub.start().run(1);
    hub.ntfy.fault = () => 'proxy-404';
    await hub.run(30);
    await hub.stop();
    const state = join(hub.folder, 'state');
    const files = readdirSync(state).map((name) => readFileSync(join(state, name), 'utf8'));
    expect([files.length, hub.logged.length]).toEqual([1, 3]);
    expect([...files, ...hub.logged].join()).not.toContain('SECRET');
  });
});

describe('a ping target', () => {
  async function pinging(changes: Partial<Computer> = {}): Promise<Computer> {
    const hub = await newHub();
    hub.notify = { url: `${hub.ntfy.url}/ping/SECRET?status=up`, format: 'ping' };
    hub.ntfy.fault = () => 'catch-all';
    await Object.assign(hub, changes).start().run(2);
    return hub;
  }

  test.each([
    ['the hub', {}, 4],
    ['another computer', { isOnHub: false }, 0],
    ['any computer of a swarm without a hub', { isOnHub: false, hub: '' }, 4],
  ])('gets from %s %j in two minutes %i requests', async (_, changes, count) => {
    const { ntfy } = await pinging(changes);
    expect(ntfy.requests).toEqual(Array(count).fill('GET /ping/SECRET?status=up'));
  });

  test('that fails is logged once, without its path, and is pinged again', async () => {
    const hub = await pinging();
    hub.ntfy.fault = () => 'proxy-404';
    await hub.run(10);
    hub.ntfy.fault = () => 'catch-all';
    await hub.run(2);
    expect(hub.logged.map((line) => line.replace(hub.ntfy.url, 'URL'))).toMatchInlineSnapshot(`
      [
        "pinging target 1 (URL)",
        "cannot ping target 1 (URL): HTTP 404 Not Found; check the URL, and that its webhook still exists",
        "target 1 (URL) accepts pings again",
      ]
    `);
  });

  test('makes the notice about an old ntfy unnecessary', async () => {
    const hub = await newHub();
    hub.ntfy.hasSequenceIds = false;
    hub.notify = [hub.notify, { url: `${hub.ntfy.url}/ping`, format: 'ping' }];
    await hub.start().run(5);
    expect(hub.titles).toEqual([]);
  });
});
