/**
 * Every operator command meets a dead robot, and only `--moved` lets the next one in. The command
 * line and the members are real. They meet at a broker in memory, in virtual time.
 */
import { PassThrough } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test, vi } from 'vitest';
import { buildProgram } from '../../../bin/program.ts';
import { newFold } from '../../../monitor/host/new-fold.ts';
import type { SwarmWatch, watchSwarm } from '../../../monitor/host/watch-swarm.ts';
import { ORDER_NAMES, ORDERS, PAD_ORDERS } from '../../../src/roles/index.ts';
import { roostHere } from '../../bin/roost-here.ts';
import type { Outcome } from '../../bin/run-roost.ts';
import { Operator } from '../../firmware/member/operator.ts';
import { MINUTE_MS, type VirtualSwarm, withSwarm } from '../../firmware/member/virtual-swarm.ts';
import { sampled } from '../../support/campaign.ts';

const lab = vi.hoisted(() => ({ watch: null as typeof watchSwarm | null }));
vi.mock('../../../monitor/host/watch-swarm.ts', () => ({
  watchSwarm: (...args: Parameters<typeof watchSwarm>) => lab.watch!(...args),
}));

const GUARDS = ['controller', 'hub', 'robots'] as const;
const PLACES = ['on the contacts', 'in the lane', 'in a corridor'] as const;
const CASES = PLACES.flatMap((place) => GUARDS.map((guard) => [place, guard] as const));

/** Each command that waits for members, for each target, and with each option that has no value. */
function commandLines(targets: readonly string[]): string[] {
  const names: readonly string[] = [...ORDER_NAMES, 'acknowledge', 'shutdown'];
  const commands = buildProgram().commands.filter((command) => names.includes(command.name()));
  return commands.flatMap((command) => {
    const name = command.name();
    const flags = command.options.filter((option) => option.isBoolean()).map(({ long }) => long);
    // `roost member` edits the swarm file. What it sends is among the messages below.
    if (name === 'member') return [];
    if (command.registeredArguments.length === 0) return name;
    return [
      ...targets.map((id) => `${name} ${id}`),
      ...(flags.includes('--yes') ? targets.map((id) => `${name} ${id} --yes`) : []),
      ...(flags.includes('--all') ? [`${name} --all`] : []),
    ];
  });
}

type Message = readonly [recipient: string, verb: string, payload: object];

/** What a script, the page or Home Assistant can publish without naming a moved robot. */
function messages(running: readonly string[], pads: readonly string[]): Message[] {
  const payloads = { change: { change: 'remove r1' }, zone: { zone: 'east' } };
  // The removal of r1 comes last, so that the other commands meet a member.
  const verbs = ORDER_NAMES.toSorted((a, b) => Number(a === 'member') - Number(b === 'member'));
  return verbs.flatMap((verb) =>
    running.flatMap((id): Message[] => {
      const { needs } = ORDERS[verb];
      const named = PAD_ORDERS.includes(verb) ? pads.map((pad) => ({ pad })) : [];
      return [needs ? payloads[needs] : {}, ...named].map((payload) => [id, verb, payload]);
    }),
  );
}

/** Connects the command line to the swarm's broker. Virtual time passes only while it is connected. */
function connect(swarm: VirtualSwarm, set: readonly string[]): (line: string) => Promise<Outcome> {
  const { wallMs } = swarm.machine('r2').platform();
  let isConnected = false;
  lab.watch = (zones, _, options = {}): SwarmWatch => {
    const { fold, ingest } = newFold(zones, options);
    const link = swarm.broker.openLink('terminal', {
      ...{ url: '', clientName: 'terminal', backlogBytes: 0 },
      topics: [...ingest.topics, ...(options.topics ?? [])],
      onUp: () => fold.setBroker(true, null, wallMs()),
      onDown() {},
      onMessage(topic, payload, retained) {
        const message = options.take?.(topic, payload)
          ? null
          : ingest.take(topic, payload, retained);
        if (message === null) return;
        fold.take(message, wallMs());
        options.onTelemetry?.(message);
      },
    });
    isConnected = true;
    const close = (): Promise<void> => {
      isConnected = false;
      return link.close();
    };
    return {
      link: { ...link, close, triedAllNodes: async () => {} },
      view() {
        fold.tick(wallMs());
        return fold.view();
      },
      caveatOf: (planned) => fold.caveatOf(planned),
      awaitedMembers: () => [],
      ready: () => new Promise((resolve) => swarm.schedule.after(50, resolve)),
    };
  };
  return async (line) => {
    let outcome: Outcome | undefined;
    const args = [...line.split(' '), '-c', swarm.config.file, '--patience', '2min'];
    void roostHere([...args, ...set.flatMap((setting) => ['--set', setting])]).then((result) => {
      outcome = result;
    });
    while (!outcome) {
      if (isConnected) await swarm.run(100);
      await sleep(1);
    }
    return outcome;
  };
}

/** Runs `act` at a terminal whose user answers every question with yes. */
async function atTerminal<Result>(act: () => Promise<Result>): Promise<Result> {
  const stdin = Object.assign(new PassThrough().end('y\n'), { isTTY: true });
  const spy = vi.spyOn(process, 'stdin', 'get').mockReturnValue(stdin as never);
  const { isTTY } = process.stderr;
  process.stderr.isTTY = true;
  try {
    return await act();
  } finally {
    process.stderr.isTTY = isTTY;
    spy.mockRestore();
  }
}

sampled(test).each(CASES)(
  'only --moved clears a robot that has died %s (guard: %s)',
  async (place, guard) => {
    const corridor = place === 'in a corridor';
    // The second pad is free, so that only the corridor keeps the next robot out.
    const [blocked, pads] = corridor ? ['way', ['p1', 'p2', 'way']] : ['p1', ['p1']];
    // Robots may guard a corridor, but not the pads behind it. A hub leaves its corridor to them.
    const hasController = corridor && guard === 'controller';
    const options = {
      ...{ batteries: [60, 60, 60], corridor, pads: corridor ? 2 : 1 },
      guard: corridor && guard === 'robots' ? 'controller' : guard,
      set: hasController ? ['corridors=[{ id: way, guard: controller }]'] : [],
    } as const;
    const expectedAlarms = ['robot-left-on-pad', 'no-majority'] as const;
    await withSwarm({ ...options, telemetry: true, expectedAlarms }, async (swarm) => {
      const operator = new Operator(swarm);
      const roost = connect(swarm, options.set);
      const members = [...swarm.members, ...(hasController ? ['way'] : [])];
      const running = members.filter((id) => id !== 'r1');
      for (const id of members) await swarm.start(id);
      await swarm.leads('r3');
      await operator.command('r1', 'charge');
      const deadPlace = place === 'on the contacts' ? 'docked' : 'approaching';
      await swarm.until(`r1 is ${place}`, () => swarm.status('r1').place === deadPlace);
      await swarm.run(deadPlace === 'docked' ? 10_000 : 25_000);
      swarm.crash('r1');
      const death = swarm.mark();

      /** Undoes whatever else would keep r2 out, and gives it time to get in. */
      const expectClosed = async (after: string, forMs = 2000): Promise<void> => {
        await swarm.run(200);
        const isOnline = (id: string): boolean => operator.availability(id) === 'online';
        for (const id of running) if (!isOnline(id)) await swarm.start(id);
        await swarm.until('all are online', () => running.every(isOnline));
        for (const pad of pads)
          if (members.includes(pad)) await operator.command(pad, 'resume');
          else for (const id of ['r2', 'r3']) await operator.command(id, 'resume', { pad });
        for (const id of ['r2', 'r3']) await operator.command(id, 'enable');
        await operator.command('r2', 'charge');
        await swarm.run(forMs);
        expect(swarm.lines({ event: 'enter', pad: blocked }, death), after).toEqual([]);
      };

      for (const line of commandLines(['r1', 'r2', ...pads])) {
        await roost(line);
        await expectClosed(line);
        await atTerminal(() => roost(line));
        await expectClosed(`${line}, at a terminal`);
      }
      await expectClosed('the commands', 4 * MINUTE_MS);
      expect((await roost(`release ${blocked}`)).stderr).toMatch(/stays closed.*--moved r1/);

      for (const [id, verb, payload] of messages(running, pads)) {
        await operator.command(id, verb, payload);
        // A robot that has a turn backs off first, and can only be restarted after that.
        if (verb === 'stop') await swarm.stopped(id);
        await expectClosed(`${verb} ${JSON.stringify(payload)} to ${id}`, 500);
      }
      await expectClosed('the messages', 4 * MINUTE_MS);

      expect(await roost(`release ${blocked} --moved r1`)).toMatchObject({ code: 0 });
      await swarm.until('r2 docks', () => swarm.status('r2').place === 'docked');
      await swarm.run(MINUTE_MS);
      expect(running.flatMap((id) => swarm.status(id).alarms ?? [])).toEqual([]);
    });
  },
  5 * MINUTE_MS,
);
