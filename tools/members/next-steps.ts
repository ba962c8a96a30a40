/** The commands that put a new robot or pad to work once it is in the swarm file. */

import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import {
  boardOf,
  keyPath,
  readZones,
  type SwarmConfig,
  shownPath,
} from '../../firmware/config/index.ts';
import { commandFor, quoted, swarmCommand } from '../../firmware/index.ts';
import { isLoopbackHost, memberAddresses } from '../../firmware/radio/index.ts';
import { formatDuration } from '../../src/common/format.ts';
import { hasController, memberOf, padOf } from '../../src/protocol/index.ts';
import { knownAddress } from '../shell/ssh/known-address.ts';
import { flashingOrder } from '../swarm-file/swarm-file.ts';

export interface Step {
  readonly why: string;
  /** Alternatives, of which the user runs one. */
  readonly commands: readonly string[];
}

export interface NextSteps {
  readonly steps: readonly Step[];
  readonly notes: readonly string[];
}

interface Situation {
  /** The swarm file as the user named it. */
  readonly path: string;
  /** The newcomer's zone, with the newcomer. */
  readonly config: SwarmConfig;
  readonly id: string;
  /** The newcomer has changed settings that all members share. */
  readonly changesTiming: boolean;
}

export function nextSteps(situation: Situation): NextSteps {
  const { config, id, changesTiming } = situation;
  const pad = padOf(config.roster, memberOf(config.roster, id)!);
  const hasProcess = pad === null || hasController(config.roster.pads[pad]!);
  if (config.hub !== undefined) return { steps: hubSteps(situation, hasProcess), notes: [] };
  const start = pad === null ? robotSteps(situation) : padSteps(situation, hasProcess);
  const gateway = config.telemetry?.gateway ?? null;
  const notes = [
    ...(pad === null ? [] : padNotes(situation, hasProcess)),
    ...(pad === null && !changesTiming && config.telemetry !== null
      ? ['The other members can keep running. They get the new swarm file with their next update.']
      : []),
    ...(gateway === null
      ? []
      : [
          `Telemetry through the gateway ${gateway} is reliable only if all members have the same swarm file, so flash all members soon.`,
        ]),
  ];
  return { steps: [...(hasProcess ? brokerSteps(situation) : []), ...start], notes };
}

function hubSteps({ path, config, id }: Situation, hasProcess: boolean): Step[] {
  const commands = [flashAllCommand(config, path)];
  if (!hasProcess || boardOf(config, id) !== id) return [{ why: 'Flash all members.', commands }];
  const address = knownAddress(config, id);
  const first =
    address === null
      ? `Add "ssh: pi@${id}.local" to the entry of ${id}, with your login and hostname`
      : `Switch on the board at ${address}`;
  return [{ why: `${first}. Then install ${id} with its key and broker account.`, commands }];
}

function brokerSteps({ path, config, id }: Situation): Step[] {
  const { user, passwordFile, caFile } = config.broker;
  if (!user?.includes('%id')) return [];
  const name = user.replaceAll('%id', id);
  const password = passwordFile === null ? null : keyPath(passwordFile, id);
  const folders = [caFile, password && dirname(password)].flatMap((file) =>
    file ? [dirname(file)] : [],
  );
  const folder = folders.find((each) => existsSync(`${each}/roost.acl`));
  if (folder === undefined) {
    const where = password === null ? '' : `, and save its password in ${shownPath(password)}`;
    return [{ why: `Create the user ${name} on your broker${where}.`, commands: [] }];
  }
  return [
    {
      why: `Create the broker user ${name}. Then copy roost.passwd and roost.acl to the broker and reload it.`,
      commands: [`roost init -c ${quoted(path)} --mosquitto ${quoted(shownPath(folder))}`],
    },
  ];
}

function robotSteps(situation: Situation): Step[] {
  const { path, config, id, changesTiming } = situation;
  const add = commandFor('member add', id, '', { config: path });
  const start: Step = changesTiming
    ? {
        why: `Adding ${id} changes the timing, so flash all members.`,
        commands: [flashAll(situation)],
      }
    : startStep(situation);
  const why = `Only if you started ${id} without roost flash or roost up, add it to the running swarm.`;
  if (config.telemetry !== null) return [start, { why, commands: [add] }];
  const telemetry: Step = {
    why: 'Commands require telemetry, which is disabled. Add telemetry: { mqtt: URL } to the swarm file, and flash or restart all members.',
    commands: [
      isOnLoopback(situation) ? swarmCommand('up', '', { config: path }) : flashAll(situation),
    ],
  };
  return [telemetry, { why, commands: [add] }];
}

/** The robot must run at any address that the file gives it. */
function startStep(situation: Situation): Step {
  const { path, config, id } = situation;
  const here = startHere(situation, 'robot');
  const host = memberAddresses(config).get(id)?.host;
  const isKnown = knownAddress(config, id) !== null;
  const flash = (at: string) =>
    commandFor('flash', id, isKnown ? '' : `--ssh pi@${at}`, { config: path });
  if (host === undefined) {
    const why = `Flash ${id}, which also installs its key, or start it on this machine.`;
    return { why, commands: [flash(`${id}.local`), here] };
  }
  if (isOnLoopback(situation)) return { why: `Start ${id} on this machine.`, commands: [here] };
  const why = `Flash ${id}, which also installs its key. The other members expect it at ${host}.`;
  return { why, commands: [flash(host)] };
}

function isOnLoopback({ config }: Situation): boolean {
  return [...memberAddresses(config).values()].some(({ host }) => isLoopbackHost(host));
}

function padSteps(situation: Situation, hasProcess: boolean): Step[] {
  const { path, id } = situation;
  if (isOnLoopback(situation)) {
    const why = 'Restart all members on this machine. They keep their state.';
    return [{ why, commands: [swarmCommand('up', '', { config: path })] }];
  }
  const here = hasProcess ? `${startHere(situation, 'pad')}   # and restart the others` : null;
  return [
    {
      why: hasProcess
        ? `Flash all members, which also installs the key on ${id}, or restart them on this machine. They keep their state.`
        : `Flash or restart all members. They keep their state, and ${id} has no controller to start.`,
      commands: [flashAll(situation), ...(here === null ? [] : [here])],
    },
  ];
}

function padNotes({ config, id }: Situation, hasProcess: boolean): string[] {
  const seconds = Math.ceil((config.timing.dockedLeaseMs ?? config.timing.leaseMs) / 1000);
  return [
    `You can restart the members one at a time. A robot can use ${id} once it has the new swarm file.`,
    ...(hasProcess
      ? [
          `After its first start, ${id} may wait up to ${formatDuration(1000 * seconds, Math.ceil)} before it admits a robot.`,
        ]
      : []),
  ];
}

function flashAll({ path, config }: Situation): string {
  const isAnyKnown = flashingOrder(config, []).some((id) => knownAddress(config, id));
  // A guessed --ssh would override the known addresses.
  return flashAllCommand(config, path, isAnyKnown ? '' : ' --ssh pi@%id.local');
}

export function flashAllCommand({ file, zone }: SwarmConfig, path?: string, method = ''): string {
  const set = readZones(file).zones.length > 1 ? [`zone=${zone}`] : [];
  return swarmCommand('flash', `--all${method}`, { config: path, set });
}

/** A member with a key file of its own needs that file first. */
function startHere({ path, config: { key }, id }: Situation, role: 'robot' | 'pad'): string {
  const start = commandFor(role, id, '', { config: path });
  if (!('file' in key) || !key.file.includes('%id')) return start;
  const out = `--out ${quoted(shownPath(keyPath(key.file, id)))}`;
  return `${commandFor('join', id, out, { config: path })} && ${start}`;
}

export function nextStepsText({ steps, notes }: NextSteps): string {
  const lines = steps.flatMap(({ why, commands }, index) => [
    `${index + 1}. ${why}`,
    ...commands.map((command, choice) => `   ${choice === 0 ? '  ' : 'or'} ${command}`),
  ]);
  return `${['Next:', ...lines, '', ...notes].join('\n').trimEnd()}\n`;
}
