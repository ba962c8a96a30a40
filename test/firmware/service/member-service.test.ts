import { existsSync, openSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { MemberService } from '../../../firmware/service/member-service.ts';
import { startMonitorService } from '../../../firmware/service/monitor-service.ts';
import { statusLine } from '../../../firmware/service/status.ts';
import { scratchFolder } from '../../support/scratch.ts';

const scratch = scratchFolder();
let serviceCount = 0;

const silent = { debug() {}, info() {}, warn() {}, error() {} };

/** systemd is a file here, to which messages are appended without a mark between them. */
function service(watchdog = true) {
  serviceCount += 1;
  const reported = join(scratch, `told-${serviceCount}`);
  const health = join(scratch, `health-${serviceCount}`);
  const world = { nowMs: 0, shown: { phase: 'working', leader: 'r2' } as Record<string, unknown> };
  const errors: string[] = [];
  const opened = new MemberService({
    ...{ role: 'robot', id: 'r1', version: '0.1.0' },
    log: { ...silent, error: (text) => errors.push(text) },
    clock: { nowMs: () => world.nowMs },
    describe: () => world.shown,
    env: {
      ROOST_NOTIFY: `${openSync(reported, 'a')}:${process.pid}`,
      ROOST_HEALTH: health,
      ROOST_RELEASE: '0.1.0-0123456789ab',
      ...(watchdog ? { WATCHDOG_USEC: '30000000' } : {}),
    },
  });
  return {
    service: opened,
    world,
    errors,
    reported: () => readFileSync(reported, 'utf8'),
    health: () =>
      Object.fromEntries(
        readFileSync(health, 'utf8')
          .trim()
          .split('\n')
          .map((line) => line.split('=')),
      ),
    hasHealth: () => existsSync(health),
  };
}

test('the health file lists lost links while the radio stays joined', () => {
  const { service: member, health } = service(false);
  member.setLink(true);
  member.heard();
  member.running();
  member.setLostLinks(['udp', 'serial']);
  expect(health()).toMatchObject({ radio: 'joined', lostlinks: 'udp,serial' });
  member.setLostLinks([]);
  expect(health()).not.toHaveProperty('lostlinks');
  member.close();
});

describe('a member as a service', () => {
  beforeEach(
    () =>
      void vi.useFakeTimers({
        toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'],
      }),
  );
  afterEach(() => void vi.useRealTimers());

  test('is ready only once its loop has started, even without a link', () => {
    const { service: member, reported, health, hasHealth } = service();
    member.setBoard(false);
    member.changed();
    vi.advanceTimersByTime(60_000);
    expect(reported()).toBe('');
    expect(hasHealth()).toBe(false);
    member.running();
    expect(reported()).toBe('READY=1WATCHDOG=1');
    expect(health()).toMatchObject({
      ...{ pid: `${process.pid}`, release: '0.1.0-0123456789ab', role: 'robot', id: 'r1' },
      ...{ radio: 'down', store: 'starting', body: 'lost' },
    });
    member.running();
    expect(reported()).toBe('READY=1WATCHDOG=1');
    member.close();
    member.setLink(true);
    expect(hasHealth()).toBe(false);
    vi.advanceTimersByTime(60_000);
    expect(reported()).toBe('READY=1WATCHDOG=1');
  });

  test('its health follows radio, store and board', async () => {
    const { service: member, health } = service();
    let refuse = false;
    const store = member.watchStore({
      save: () => (refuse ? Promise.reject(new Error('full')) : Promise.resolve()),
    });
    member.running();
    await store.save(new Uint8Array());
    expect(health()).toMatchObject({ radio: 'down', store: 'ok', body: 'ok' });
    member.storeFails();
    expect(health().store).toBe('trouble');
    refuse = true;
    await expect(store.save(new Uint8Array())).rejects.toThrow('full');
    expect(health().store).toBe('trouble');
    member.setLink(true);
    expect(health().radio).toBe('up');
    member.heard();
    member.heard();
    expect(health().radio).toBe('joined');
    member.setLink(false);
    expect(health().radio).toBe('down');
    member.setLink(true);
    expect(health().radio).toBe('up');
    member.setBoard(false);
    expect(health().body).toBe('lost');
    member.setBoard(false);
    member.setBoard(true);
    expect(health()).toMatchObject({ body: 'ok', losses: '2' });
    member.close();
  });

  test('reports its status at most once a second, and only when it changes', () => {
    const { service: member, world, reported } = service(false);
    member.running();
    member.setLink(true);
    vi.advanceTimersByTime(1000);
    const first = reported();
    expect(first).toMatchInlineSnapshot(
      `"READY=1STATUS=working; radio connected, no other members heard yet; leader r2"`,
    );
    member.changed();
    vi.advanceTimersByTime(1000);
    expect(reported()).toBe(first);
    world.shown = { phase: 'charging', leader: null, alarm: 'no charge flows on p1' };
    for (let i = 0; i < 50; i += 1) member.changed();
    vi.advanceTimersByTime(1000);
    expect(reported().slice(first.length)).toMatchInlineSnapshot(
      `"STATUS=charging; radio connected, no other members heard yet; no leader; no charge flows on p1"`,
    );
    member.close();
  });

  test('feeds the watchdog as long as its timer fires', () => {
    const { service: member, world, reported, errors } = service();
    const timer = member.watchTimer({ set() {} });
    member.running();
    const feeds = () => reported().split('WATCHDOG=1').length - 1;
    timer.set(1000);
    world.nowMs = 900;
    vi.advanceTimersByTime(10_000);
    expect(feeds()).toBe(2);
    world.nowMs = 21_000;
    vi.advanceTimersByTime(60_000);
    expect(feeds()).toBe(2);
    expect(errors).toMatchInlineSnapshot(`
      [
        "the main loop is stalled (20 s overdue); systemd will restart the service unless it recovers",
      ]
    `);
    member.close();
  });

  test('reports how long its shutdown may take', () => {
    const { service: member, reported } = service(false);
    member.running();
    member.stopping(45_000);
    expect(reported()).toBe('READY=1STOPPING=1\nEXTEND_TIMEOUT_USEC=45000000');
    member.close();
  });

  test('the monitor is ready once it is serving, and feeds the watchdog while it runs', () => {
    const reported = join(scratch, 'told-monitor');
    let idleMs = 0;
    let status = 'no broker';
    const warnings: string[] = [];
    const monitor = startMonitorService({
      status: () => status,
      idleMs: () => idleMs,
      log: { warn: (text) => warnings.push(text) },
      env: {
        ROOST_NOTIFY: `${openSync(reported, 'a')}:${process.pid}`,
        WATCHDOG_USEC: '30000000',
      },
    });
    const text = () => readFileSync(reported, 'utf8');
    expect(text()).toBe('READY=1STATUS=no brokerWATCHDOG=1');
    status = 'connected';
    idleMs = 6000;
    vi.advanceTimersByTime(29_000);
    expect(text()).toBe('READY=1STATUS=no brokerWATCHDOG=1STATUS=connected');
    expect(warnings).toMatchInlineSnapshot(`
      [
        "the monitor's main loop is stalled; systemd will restart the service unless it recovers",
      ]
    `);
    idleMs = 50;
    vi.advanceTimersByTime(1000);
    monitor.stopping();
    vi.advanceTimersByTime(60_000);
    expect(text()).toMatch(/STATUS=connectedWATCHDOG=1STOPPING=1\nEXTEND_TIMEOUT_USEC=10000000$/);
  });
});

test('sends no notifications if it is started manually', () => {
  const member = new MemberService({
    ...{ role: 'pad', id: 'p1', version: '0.1.0', log: silent, clock: { nowMs: () => 0 } },
    describe: () => expect.fail('nobody asks'),
    env: {},
  });
  member.running();
  member.setLink(true);
  member.changed();
  member.stopping(1000);
  member.close();
});

describe('the line of the status', () => {
  const well = { radio: 'joined', store: 'ok', body: 'ok' } as const;
  test.each([
    [well, { phase: 'free', leader: 'r2', fault: null, alarm: null }],
    [
      { ...well, body: 'lost' } as const,
      { phase: 'fault', leader: null, fault: 'the board at /dev/ttyACM0 is gone' },
    ],
    [{ ...well, body: 'lost' } as const, { phase: 'free', leader: 'r2', fault: null }],
    [
      well,
      {
        phase: 'waiting',
        waiting: { pad: 'p1', reason: 'pad-starting', position: 1, secondsLeft: 9 },
      },
    ],
    [well, { phase: 'free', waking: true }],
  ] as const)('%#', (health, shown) => {
    expect(statusLine(health, shown)).toMatchSnapshot();
  });
});
