/**
 * The installation of docs/start/first-charge.md on the floor: the files of `roost init`, with the
 * example rover as motors.py. Each computer is a network namespace without a route out.
 */

import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { loadSwarm } from '../../../firmware/config/index.ts';
import { HUB_BROKER_FOLDER } from '../../../firmware/mqtt/index.ts';
import type { Notification } from '../../../monitor/notify/notification.ts';
import type { SwarmView } from '../../../monitor/view/view.ts';
import { NO_INTENTIONS } from '../../../sim/floor/dock-watch.ts';
import { Floor, usualLayout } from '../../../sim/floor/index.ts';
import type { Layout } from '../../../sim/floor/layout.ts';
import type { Rover } from '../../../sim/floor/rover.ts';
import { intentionsOf } from '../../../tools/demo/floor-stage.ts';
import { brokerFiles, CONFINED_DATA } from '../../../tools/hub/broker-files.ts';
import { exampleFile } from '../../../tools/init/own-program.ts';
import { ROOST } from '../../bin/run-roost.ts';
import { SEED } from '../../support/seed.ts';
import { Namespaces } from '../processes/namespaces.ts';
import { killAll, type RunningProcess, run } from '../processes/run.ts';
import { type RoverVariant, roverSource } from './rovers.ts';
import { type Watch, watcherOf } from './watch.ts';

const INIT = 'init --robots 2 --board program --hub p1 --ssh pi@%id.test';
/** A whole charge takes 80 minutes, as a real one might. */
const SPEED = 3;

export interface SiteOptions {
  readonly pads: number;
  readonly rover: RoverVariant;
  readonly firstPercent: readonly [number, number];
}

/** The hub runs all docks. */
function boardsOf({ homes }: Layout): string[] {
  return [...homes.keys(), 'p1'];
}

export class Site {
  readonly boards: readonly string[];
  readonly floor: Floor;
  readonly watch: Watch;
  readonly r1: Rover;
  readonly r2: Rover;
  readonly notifications: Notification[] = [];
  /** Null while the owner cannot reach the hub. */
  view: SwarmView | null = null;
  private readonly folder: string;
  private readonly rover: RoverVariant;
  private readonly network: Namespaces;
  private readonly processes: RunningProcess[] = [];
  private timer: NodeJS.Timeout | undefined;

  static async open(
    folder: string,
    { pads, rover, firstPercent }: SiteOptions,
    onEnd: (dispose: () => Promise<void>) => void,
  ): Promise<Site> {
    const layout = usualLayout(2, pads);
    const hosts = [...boardsOf(layout), 'owner'];
    const network = await Namespaces.create(hosts, onEnd);
    const names = hosts.map((host, at) => `10.77.0.${at + 1} ${host}.test`);
    for (const [at, host] of hosts.entries()) {
      network.setHostsFile(host, ['127.0.0.1 localhost', ...names]);
      network.sh(host, `ip address add 10.77.0.${at + 1}/24 dev eth0`);
    }
    const room = { layout, seed: SEED, speed: SPEED, firstPercent };
    const site = new Site(folder, network, await Floor.open(room, folder), rover);
    onEnd(() => site.close());
    return site;
  }

  private constructor(folder: string, network: Namespaces, floor: Floor, rover: RoverVariant) {
    this.boards = boardsOf(floor.room.layout);
    this.rover = rover;
    this.folder = folder;
    this.network = network;
    this.floor = floor;
    this.watch = watcherOf(floor);
    this.r1 = floor.room.rovers.get('r1')!;
    this.r2 = floor.room.rovers.get('r2')!;
  }

  async boot(): Promise<void> {
    await this.install();
    this.startPhone();
    this.floor.start();
    await Promise.all(this.boards.map((id) => this.switchOn(id)));
  }

  /** Runs a command on the owner's computer. */
  roost(args: string): Promise<void> {
    return this.finish('owner', ROOST, ...args.split(' '));
  }

  setLink(id: string, state: 'up' | 'down'): Promise<void> {
    return this.finish('bridge', 'ip', 'link', 'set', `to-${id}`, state);
  }

  async switchOn(id: string): Promise<void> {
    await this.setLink(id, 'up');
    const start = (...command: string[]) => this.start(id, `ROOST_STATE=state-${id}`, ...command);
    if (id === 'p1') {
      start('/usr/sbin/mosquitto', '-c', 'hub/mosquitto.conf');
      start(ROOST, 'monitor', '--host', '0.0.0.0', '--name', 'p1.test');
      start(ROOST, 'pad', ...this.floor.room.layout.docks.keys());
    } else start(`FLOOR_SOCKET=${this.floor.socketOf(id)}`, ROOST, 'robot', id);
  }

  /** The link goes first, because a board without power cannot close its connections. */
  async switchOff(id: string): Promise<void> {
    await this.setLink(id, 'down');
    await killAll(this.processes.filter((child) => child.id === id));
  }

  logs(): string {
    return this.processes.map((child) => `${child.id}:\n${child.log()}`).join('\n');
  }

  private start(host: string, ...command: string[]): RunningProcess {
    const inFolder = ['env', '-C', this.folder, ...command];
    const child = run(host, this.network.on(host, inFolder), { keepOutput: true });
    this.processes.push(child);
    return child;
  }

  private async finish(host: string, ...command: string[]): Promise<void> {
    const child = this.start(host, ...command);
    expect((await child.ended).code, child.log()).toBe(0);
  }

  private async install(): Promise<void> {
    const path = (name: string) => join(this.folder, name);
    const [config, hub] = [path('swarm.yaml'), path('hub')];
    await this.roost(`${INIT} --pads ${this.floor.room.layout.docks.size}`);
    writeFileSync(path('motors.py'), roverSource(this.rover));
    copyFileSync(exampleFile('floor/roost_floor.py'), path('roost_floor.py'));
    writeFileSync(path('notify.url'), 'http://owner.test/\n');
    writeFileSync(config, readFileSync(config, 'utf8').replace('#notify:', 'notify:'));
    mkdirSync(hub);
    for (const { path: name, content } of brokerFiles([loadSwarm(config)], [])) {
      const text = `${content}`.replaceAll(HUB_BROKER_FOLDER, hub).replace(CONFINED_DATA, hub);
      writeFileSync(join(hub, name), name === 'mosquitto.conf' ? `${text}user root\n` : text);
    }
  }

  private startPhone(): void {
    const script = join(import.meta.dirname, 'phone.ts');
    const phone = this.start('owner', process.execPath, script, 'https://p1.test:8080/api/state');
    let read = 0;
    this.timer = setInterval(() => {
      for (; read < phone.output().length; read += 1) {
        const { view, notification } = JSON.parse(phone.output()[read]!);
        if (notification) this.notifications.push(notification);
        else this.view = view;
      }
      // A hub that is off shows neither who waits nor any alarm.
      const shown = this.view ? intentionsOf(this.view, this.floor.room) : NO_INTENTIONS;
      this.floor.intentions = { ...shown, isTroubled: true };
    }, 200);
  }

  private async close(): Promise<void> {
    clearInterval(this.timer);
    await killAll(this.processes);
    this.floor.close();
  }
}
