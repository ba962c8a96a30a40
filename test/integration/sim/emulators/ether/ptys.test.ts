/** The ether over real ptys, with the serialport package on the other side: as the firmware uses it. */
import {
  existsSync,
  mkdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  symlinkSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { SerialPort } from 'serialport';
import { afterEach, describe, expect, test } from 'vitest';
import { realTimeline } from '../../../../../firmware/platform/timeline.ts';
import { endReadsOnHangUp } from '../../../../../hardware/serial/hang-up.ts';
import {
  type EmulatorOptions,
  EtherEmulator,
} from '../../../../../sim/emulators/ether/emulator.ts';
import { Ether } from '../../../../../sim/emulators/ether/ether.ts';
import type { EtherEmulatorEvent } from '../../../../../sim/emulators/ether/events.ts';
import {
  plainCommander,
  TransparentModule,
} from '../../../../../sim/emulators/ether/modules/transparent.ts';
import { EtherPort } from '../../../../../sim/emulators/ether/port.ts';
import { PortError } from '../../../../../sim/emulators/pty/port-path.ts';
import { RADIO_PROFILES } from '../../../../../src/radio/profiles.ts';
import { scratchFolder } from '../../../../support/scratch.ts';
import { until } from '../../../../support/until.ts';

const scratch = scratchFolder();
const cleanUps: (() => unknown)[] = [];
let folders = 0;

afterEach(async () => {
  for (const cleanUp of cleanUps.splice(0).reverse()) await cleanUp();
});

/** A program at a port. */
class Host {
  readonly port: SerialPort;
  readonly heard: number[] = [];
  closed: boolean | null = null;

  constructor(path: string, baudRate: number, lock: boolean) {
    this.port = new SerialPort({ path, baudRate, lock, autoOpen: false });
    this.port.on('close', () => {
      this.closed = true;
    });
    this.port.on('error', () => {});
  }

  async open(): Promise<this> {
    await until(
      'the port opens',
      () => new Promise((resolve) => this.port.open((e) => resolve(!e))),
    );
    this.closed = false;
    endReadsOnHangUp(this.port.port);
    this.port.on('data', (bytes: Buffer) => this.heard.push(...bytes));
    cleanUps.push(() => this.close());
    return this;
  }

  close(): Promise<void> {
    return new Promise((resolve) => {
      if (this.port.isOpen) this.port.close(() => resolve());
      else resolve();
    });
  }

  write(bytes: readonly number[]): void {
    this.port.write(Buffer.from(bytes));
  }

  hears(bytes: readonly number[]): boolean {
    return Buffer.from(this.heard).includes(Buffer.from(bytes));
  }
}

class Stage {
  readonly paths: string[];
  readonly events: EtherEmulatorEvent[] = [];
  readonly emulator: EtherEmulator;

  private constructor(emulator: EtherEmulator, paths: string[], events: EtherEmulatorEvent[]) {
    this.emulator = emulator;
    this.paths = paths;
    this.events = events;
  }

  static async open(
    change: Partial<EmulatorOptions> = {},
    ids = ['r1', 'r2', 'r3'],
  ): Promise<Stage> {
    folders += 1;
    const folder = join(scratch, `ether${folders}`);
    mkdirSync(folder);
    const paths = ids.map((id) => join(folder, id));
    const timeline = realTimeline();
    const events: EtherEmulatorEvent[] = [];
    cleanUps.push(() => timeline.close());
    const emulator = await EtherEmulator.open({
      ports: ids.map((id, at) => ({ id, path: paths[at]! })),
      profile: RADIO_PROFILES.sik,
      family: 'transparent',
      commands: 'none',
      baud: 57_600,
      seed: 1,
      loss: 0,
      timeline,
      onEvent: (event) => events.push(event),
      ...change,
    });
    cleanUps.push(() => emulator.destroy());
    return new Stage(emulator, paths, events);
  }

  /**
   * A program at a port, once the ether has noticed it. The speed of a locked port cannot be seen without the
   * rights of root.
   */
  async host(station: number, baudRate = 57_600, lock = true): Promise<Host> {
    const before = this.opened(station);
    const host = await new Host(this.paths[station]!, baudRate, lock).open();
    await until('the ether notices the program', () => this.opened(station) > before);
    return host;
  }

  /** Once something has passed both ways. */
  async connected(from: Host, to: Host): Promise<void> {
    from.write([0xcc, 0xcc]);
    await until('something passes', () => to.hears([0xcc, 0xcc]));
    to.write([0xdd, 0xdd]);
    await until('something comes back', () => from.hears([0xdd, 0xdd]));
  }

  async command(line: string): Promise<EtherEmulatorEvent & { event: 'answer' }> {
    await this.emulator.command(line);
    return this.events.findLast((one) => one.event === 'answer') as EtherEmulatorEvent & {
      event: 'answer';
    };
  }

  private opened(station: number): number {
    const path = this.paths[station]!;
    return this.events.filter((one) => one.event === 'open' && path.endsWith(one.port)).length;
  }
}

const FRAME = [0, 3, 1, 2, 0x11, 0x13, 0x7e, 0x7d, 0x0d, 0x0a, 0xff, 3, 0x1a, 4, 0];

describe('a channel of ptys', () => {
  test('every byte reaches all other ports', async () => {
    const stage = await Stage.open();
    expect(stage.events[0]).toMatchObject({ event: 'ready' });
    const [a, b, c] = [await stage.host(0), await stage.host(1), await stage.host(2)];
    const all = Array.from({ length: 200 }, (_, at) => (at * 3) % 256);
    for (const frame of [FRAME, all]) {
      a.write(frame);
      await until('both hear it', () => b.hears(frame) && c.hears(frame));
    }
    expect(b.heard).toEqual([...FRAME, ...all]);
    expect(a.heard).toEqual([]);
    expect(stage.emulator.statistics()).toMatchObject({ frames: 2, heard: 4, collisions: 0 });
  });

  test('simultaneous frames collide', async () => {
    const stage = await Stage.open({ profile: RADIO_PROFILES.hc12, baud: 9600 });
    const hosts = [await stage.host(0, 9600), await stage.host(1, 9600), await stage.host(2, 9600)];
    // A busy machine may delay one write until the other frame is over, so both try until they meet.
    let frame: number[] = [];
    await until('two frames collide', async () => {
      const { frames } = stage.emulator.statistics();
      frame = [...FRAME, frames];
      hosts[0]!.write(frame);
      hosts[1]!.write(frame);
      await until('both were on the air', () => stage.emulator.statistics().frames >= frames + 2);
      return stage.emulator.statistics().collisions > 0;
    });
    expect(stage.emulator.statistics().collisions).toBe(2);
    await stage.connected(hosts[0]!, hosts[2]!);
    expect(hosts[2]!.hears(frame)).toBe(false);
  });

  test('frames sent to a closed port are not read later', async () => {
    const stage = await Stage.open();
    const a = await stage.host(0);
    for (const first of [1, 2, 3]) {
      a.write([first, 0xdd, 0xdd]);
      await until('it was sent', () => stage.emulator.statistics().frames === first);
      await until(
        'and heard by the modules',
        () => stage.emulator.statistics().heard === 2 * first,
      );
    }
    await sleep(100);
    const b = await stage.host(1);
    a.write(FRAME);
    await until('the new one is heard', () => b.hears(FRAME));
    expect(b.heard).toEqual(FRAME);
  });

  test('a port may be closed and opened again, by others at other speeds', async () => {
    const stage = await Stage.open();
    const a = await stage.host(0);
    for (const baud of [57_600, 9600, 57_600]) {
      const b = await stage.host(1, baud, false);
      b.write(FRAME);
      const before = stage.emulator.statistics().heard;
      await until('it was sent', () => stage.emulator.statistics().heard > before);
      await b.close();
      await until('the ether notices', () => stage.events.at(-1)?.event === 'closed');
    }
    await until('the last one is read', () => endsWith(a.heard, FRAME));
    expect(a.heard.slice(0, FRAME.length)).toEqual(FRAME);
    const between = a.heard.slice(FRAME.length, -FRAME.length);
    expect(between.length).toBeGreaterThan(0);
    expect(Buffer.from(between).includes(Buffer.from(FRAME))).toBe(false);
  });

  test('bytes written just before a port is closed are still sent', async () => {
    const profile = RADIO_PROFILES.sik;
    const timeline = realTimeline();
    cleanUps.push(() => timeline.close());
    const got: number[] = [];
    const ether = new Ether({
      profile,
      family: 'transparent',
      stations: 1,
      timeline,
      seed: 1,
      makeModule: (ports) => {
        const commander = plainCommander(57_600);
        return new TransparentModule({ ports, packetBytes: 100, commander });
      },
      toHost: () => {},
      onEvent: (event) => event.event === 'frame' && got.push(event.bytes),
    });
    const path = join(scratch, 'closing');
    const turns: boolean[] = [];
    const port = await EtherPort.take({
      ether,
      station: 0,
      path,
      nowMs: () => timeline.nowMs,
      // It is closed before the answer comes.
      speedOf: () => new Promise(() => {}),
      onOpen: (isOpen) => turns.push(isOpen),
      onFailure: (reason) => expect.fail(reason),
    });
    cleanUps.push(() => port.destroy());
    await port.plug();
    const host = await new Host(path, 57_600, true).open();
    await until('the ether notices the program', () => turns.length === 1);
    host.write(FRAME);
    await new Promise((resolve) => host.port.drain(resolve));
    await host.close();
    await until('the frame is transmitted', () => got.length > 0);
    expect(got).toEqual([FRAME.length]);
    expect(turns).toEqual([true, false]);
  });
});

test('a port whose path cannot be created again is reported', async () => {
  const stage = await Stage.open();
  const host = await stage.host(0);
  rmSync(dirname(stage.paths[0]!), { recursive: true });
  await host.close();
  // The other ports have lost their paths too, and may report that first.
  const trouble = () => stage.events.find((one) => one.event === 'trouble' && one.port === 'r1');
  await until('the ether reports r1', () => trouble() !== undefined);
  expect(trouble()).toMatchObject({ reason: expect.stringContaining('ENOENT') });
});

describe('a wrong speed', () => {
  test('garbles what a program writes', async () => {
    const stage = await Stage.open();
    const [a, b] = [await stage.host(0, 9600, false), await stage.host(1)];
    a.write(FRAME);
    await until('something is heard', () => b.heard.length > 0);
    await until('it is over', () => stage.emulator.statistics().heard >= 2);
    expect(b.hears(FRAME)).toBe(false);
  });

  test('garbles what a program reads, also one that only listens', async () => {
    const stage = await Stage.open();
    const [a, b] = [await stage.host(0), await stage.host(1, 19_200, false)];
    const c = await stage.host(2);
    // The ether learns the speed of a listener a moment after the port was opened.
    await until('the wrong one hears garbage', async () => {
      const { frames } = stage.emulator.statistics();
      a.write(FRAME);
      await until('it was sent', () => stage.emulator.statistics().frames > frames);
      return b.heard.some((byte, at) => byte !== FRAME[at % FRAME.length]);
    });
    await until('the right one hears it', () => c.hears(FRAME));
  });
});

test('a speed that is changed while the port is open is noticed', async () => {
  const stage = await Stage.open();
  const [a, b] = [await stage.host(0, 9600, false), await stage.host(1)];
  await new Promise((resolve) => a.port.update({ baudRate: 57_600 }, resolve));
  await until('it is understood', async () => {
    a.write(FRAME);
    await sleep(50);
    return b.hears(FRAME);
  });
});

describe('unplug', () => {
  test("closes the program's port, and plug restores the path", async () => {
    const stage = await Stage.open();
    const [a, b] = [await stage.host(0), await stage.host(1)];
    await stage.connected(a, b);
    expect(await stage.command('unplug r2')).toMatchObject({ command: 'unplug r2', ok: true });
    await until('the program is told', () => b.closed === true);
    expect(existsSync(stage.paths[1]!)).toBe(false);
    a.write([9, 9, 9]);
    await until('it was sent', () => stage.emulator.statistics().frames === 3);

    expect(await stage.command('plug r2')).toMatchObject({ command: 'plug r2', ok: true });
    const again = await stage.host(1);
    a.write(FRAME);
    await until('it hears again', () => again.hears(FRAME));
    expect(again.heard).toEqual(FRAME);
    again.write(FRAME);
    await until('it is heard again', () => a.hears(FRAME));
  });

  test('unplug and plug are idempotent', async () => {
    const stage = await Stage.open();
    for (const line of ['plug r2', 'unplug r2', 'unplug r2', 'plug r2', 'plug r2']) {
      expect(await stage.command(line)).toMatchObject({ ok: true });
    }
    const [a, b] = [await stage.host(0), await stage.host(1)];
    a.write(FRAME);
    await until('it is heard', () => b.hears(FRAME));
  });

  test('a socat that is killed is replaced', async () => {
    const stage = await Stage.open();
    const [a, b] = [await stage.host(0), await stage.host(1)];
    await stage.connected(a, b);
    process.kill(socatOf(stage.paths[1]!), 'SIGKILL');
    await until('the program is told', () => b.closed === true);
    const again = await stage.host(1);
    a.write(FRAME);
    await until('it hears again', () => again.hears(FRAME));
  });
});

const isLoss = (one: EtherEmulatorEvent): boolean =>
  one.event === 'air' && one.what.event === 'lost';

describe('commands', () => {
  test('jam: receivers get noise instead of frames', async () => {
    // An HC-12 transmits into the noise, while other radios wait for a free channel.
    const stage = await Stage.open({ profile: RADIO_PROFILES.hc12, baud: 9600 });
    const [a, b] = [await stage.host(0, 9600), await stage.host(1, 9600)];
    expect(await stage.command('jam 5m')).toMatchObject({ command: 'jam 5m', ok: true });
    a.write(FRAME);
    await until('noise is read', () => b.heard.length > 0);
    await until('both have lost it', () => stage.events.filter(isLoss).length === 2);
    expect(b.hears(FRAME)).toBe(false);
  });

  test('jam: frames pass again when the noise has ended', async () => {
    const stage = await Stage.open();
    const [a, b] = [await stage.host(0), await stage.host(1)];
    await stage.command('jam 100ms');
    await until('the noise ends', () =>
      stage.events.some((one) => one.event === 'air' && one.what.event === 'jam' && !one.what.on),
    );
    b.write(FRAME);
    await until('then all is well', () => a.hears(FRAME));
  });

  test('loss and cut drop frames until they are undone', async () => {
    const stage = await Stage.open();
    const [a, b, c] = [await stage.host(0), await stage.host(1), await stage.host(2)];
    const { emulator } = stage;
    const passes = async (frame: readonly number[]) => {
      const { frames } = emulator.statistics();
      a.write(frame);
      await until('it was sent', () => emulator.statistics().frames > frames);
    };
    await stage.command('loss 100');
    await passes([1, 1, 1]);
    await until('both have lost it', () => emulator.statistics().lost.struck === 2);
    await stage.command('loss 0');
    await stage.command('cut r1 r2');
    await passes(FRAME);
    await until('the third hears', () => c.hears(FRAME));
    expect(b.heard).toEqual([]);
    await stage.command('heal');
    await passes([7, 8, 9]);
    await until('all hear', () => b.hears([7, 8, 9]) && c.hears([7, 8, 9]));
  });

  test('every line is answered', async () => {
    const stage = await Stage.open();
    expect(await stage.command('stats')).toMatchObject({ ok: true, statistics: { frames: 0 } });
    expect(await stage.command('help')).toMatchObject({ ok: true });
    expect(await stage.command('dance')).toMatchObject({ ok: false, command: 'dance' });
    expect(await stage.emulator.command('')).toBe(true);
    expect(await stage.emulator.command('quit')).toBe(false);
  });
});

describe('paths', () => {
  const opening = (path: string) =>
    Stage.open({
      ports: [
        { id: 'r1', path: join(scratch, 'free') },
        { id: 'r2', path },
      ],
    });

  test('no port is created if one path is taken', async () => {
    const path = join(scratch, 'taken');
    writeFileSync(path, 'mine');
    await expect(opening(path)).rejects.toThrow(PortError);
    expect(readFileSync(path, 'utf8')).toBe('mine');
    expect(existsSync(join(scratch, 'free'))).toBe(false);
  });

  test('the link of an ether that died is replaced', async () => {
    const path = join(scratch, 'stale');
    symlinkSync('/dev/pts/9999', path);
    const stage = await opening(path);
    expect(readlinkSync(path)).not.toBe('/dev/pts/9999');
    stage.emulator.destroy();
  });

  test('the path of a running ether is refused', async () => {
    const stage = await Stage.open();
    const path = stage.paths[0]!;
    const device = readlinkSync(path);
    await expect(opening(path)).rejects.toThrow(PortError);
    expect(readlinkSync(path)).toBe(device);
  });

  test('destroy removes every link and socat, and frees the paths', async () => {
    const stage = await Stage.open();
    const socats = stage.paths.map(socatOf);
    stage.emulator.destroy();
    for (const path of stage.paths) expect(existsSync(path)).toBe(false);
    await until('all socats have ended', () => socats.every((pid) => !isSocat(pid)));
    const again = await opening(stage.paths[0]!);
    again.emulator.destroy();
  });

  test('destroy keeps a path that another program has replaced', async () => {
    const stage = await Stage.open();
    const path = stage.paths[0]!;
    unlinkSync(path);
    writeFileSync(path, 'mine');
    stage.emulator.destroy();
    expect(readFileSync(path, 'utf8')).toBe('mine');
  });
});

function endsWith(bytes: readonly number[], end: readonly number[]): boolean {
  return bytes.slice(-end.length).join() === end.join();
}

/** The process that holds the pty behind a path: the one whose child end has that number. */
function socatOf(path: string): number {
  const number = readlinkSync(path).split('/').at(-1)!;
  const pid = masters().find(([, tty]) => tty === number)?.[0];
  if (pid === undefined) throw new Error(`nobody holds ${path}`);
  return pid;
}

/** Own processes with a pty, and its number (/proc/PID/fdinfo, `tty-index`). */
function masters(): [pid: number, tty: string][] {
  const children = readFileSync(`/proc/${process.pid}/task/${process.pid}/children`, 'utf8');
  return children
    .trim()
    .split(/\s+/)
    .flatMap((pid) => {
      if (!isSocat(Number(pid))) return [];
      const index = /tty-index:\s*(\d+)/.exec(fdInfos(pid))?.[1];
      return index === undefined ? [] : [[Number(pid), index] as [number, string]];
    });
}

function fdInfos(pid: string): string {
  return [3, 4, 5, 6, 7]
    .map((fd) => {
      try {
        return readFileSync(`/proc/${pid}/fdinfo/${fd}`, 'utf8');
      } catch {
        return '';
      }
    })
    .join('\n');
}

function isSocat(pid: number): boolean {
  try {
    return readFileSync(`/proc/${pid}/comm`, 'utf8').trim() === 'socat';
  } catch {
    return false;
  }
}
