/** `roost up`: runs every member of a swarm file that can run on this machine, until stopped. */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { availableMemory } from 'node:process';
import { bodyOf } from '../../firmware/body/index.ts';
import {
  type BoardConfig,
  configError,
  loadZones,
  resolveMemberId,
  type SwarmConfig,
  shownPath,
  statesOf,
  writeNewKey,
} from '../../firmware/config/index.ts';
import { onFile, quoted } from '../../firmware/index.ts';
import { transportOf } from '../../firmware/radio/index.ts';
import { telemetryUrls } from '../../firmware/telemetry/index.ts';
import { isPassive, listedRobots } from '../../src/protocol/index.ts';
import { confirmation } from '../cli/confirm.ts';
import { EXIT, ExitError } from '../cli/errors.ts';
import { type Answers, type Confirm, isAnswered } from '../cli/questions.ts';
import { say, warn } from '../cli/say.ts';
import type { SwarmOptions } from '../cli/shared-options.ts';
import { checkedZones, warningsOf } from '../doctor/checked-swarm.ts';
import { adoptPlans } from '../members/adopt-plans.ts';
import { askSwarm } from '../members/ask-swarm.ts';
import { type MembersPlan, planForStates } from '../members/plan.ts';
import { failureText, isUnconfirmed, reconcileMembers } from '../members/reconcile.ts';
import { repairQuestion } from '../members/repair.ts';
import { startBroker } from './broker.ts';
import { readyBrokers } from './brokers.ts';
import { type Choice, chooseMembers } from './choose.ts';
import { openPage } from './page.ts';
import { endWith, runSwarm } from './run-swarm.ts';
import { announceTrial, forgetRealSwarm } from './running-trial.ts';

interface UpCommand extends Answers, SwarmOptions {
  /** The members to start. Empty means all. */
  readonly ids: readonly string[];
  readonly forMs?: number | undefined;
  /** The folder for the members' logs. */
  readonly logs?: string | undefined;
  /** Port of the monitor page. No page is served by default. */
  readonly http?: number | undefined;
}

/** The memory of one member, excluding shared pages. */
const MEMBER_BYTES = 70e6;

export async function run({ config: file, forMs, json, ...command }: UpCommand): Promise<void> {
  const ids = command.ids.map((id) => resolveMemberId(file, id, command.set));
  const written = loadZones(file, { set: command.set });
  const isTrial = written.some(({ hub }) => hub !== undefined);
  const answers = isTrial ? command : await planMembers(written, command);
  const checked = checkedZones(file, command.set);
  for (const warning of checked.flatMap(warningsOf)) warn(warning);
  const { set, zones, ears } = await (isTrial ? asTrial : withTelemetry)(
    file,
    checked,
    command.set,
  );
  telemetryUrls(zones);
  const { here, leftOut, lostLinks, needBroker } = await chooseMembers({ zones, file, set, ids });
  for (const [why, who] of byReason(leftOut)) say(`not started: ${who.join(', ')}: ${why}`);
  if (here.length === 0) throw noMembersError(leftOut, file, zones);
  needMemory(here.length);
  const brokers = await readyBrokers(zones, needBroker, say);
  for (const [why, who] of lostLinks)
    warn(`starting ${who.join(', ')} with a link missing: ${why}`);
  const logs = resolve(command.logs ?? join(checked[0]!.state, 'logs'));
  const page = command.http === undefined ? null : await openPage(zones, command.http, 'up');
  const logsNote = `logs: ${shownPath(logs)}`;
  say(`starting ${here.map(({ id }) => id).join(', ')}; ${logsNote}`);
  if (page) say(`monitor: ${page.address}`);
  const note = page?.address ?? logsNote;
  const started = here.map(({ id }) => id);
  let failure: ExitError | null = null;
  const onStart = async (report: (text: string) => void, stop: () => void): Promise<void> => {
    if (!isTrial) failure = await updateMembers({ zones, started, answers, report, stop });
  };
  const end = await runSwarm({ zones, members: here, logs, note, forMs, json, onStart });
  await page?.close();
  for (const broker of [...brokers, ...ears]) await broker.close();
  endWith(end, json, { fields: { leftOut: Object.fromEntries(leftOut) }, failure });
}

/** Resolves to the command's answers, with those that the owner has typed. */
async function planMembers(
  zones: readonly SwarmConfig[],
  command: Answers & Pick<UpCommand, 'ids'>,
): Promise<Answers> {
  const isPartial = command.ids.length > 0;
  const plans = await Promise.all(
    zones.map(async (zone) =>
      planForStates(zone, { answer: await askSwarm(zone, { isPartial }), isPartial }),
    ),
  );
  const confirm = confirmation(command);
  await adoptPlans(plans, confirm, say);
  const switchedOff = [...(command.switchedOff ?? [])];
  // Once the members run, the screen has the keyboard, so a repair must be confirmed now.
  for (const gone of plans.map(lostMajority)) {
    const question = repairQuestion({ how: 'remove', id: gone.join(', ') }, gone);
    if (question !== null && (await confirm(question))) switchedOff.push(...gone);
  }
  return { ...command, switchedOff };
}

/** The deleted robots that ran on this machine, if the others here are too few to remove them. */
function lostMajority({ config, lock, removed }: MembersPlan): string[] {
  const robots = lock.members.filter(
    ({ id, kind, unlisted }) => kind === 'robot' && (!unlisted || removed.includes(id)),
  );
  const local = [...statesOf(config, robots).keys()];
  const gone = local.filter((id) => removed.includes(id));
  return 2 * gone.length >= local.length ? gone : [];
}

/** Gives a swarm without telemetry a private broker, so that this process can show its state. */
async function withTelemetry(
  file: string,
  zones: readonly SwarmConfig[],
  given: readonly string[],
) {
  if (zones.some(({ telemetry }) => telemetry !== null)) return { set: given, zones, ears: [] };
  const ear = await startBroker('127.0.0.1', 0);
  const [{ roster, links }] = zones as [SwarmConfig];
  const isMute =
    links.every((link) => transportOf(link).isSharedChannel) && roster.pads.every(isPassive);
  const gateway = isMute ? [`telemetry.gateway=${listedRobots(roster)[0]!.id}`] : [];
  const set = [...given, `telemetry.mqtt=${ear.url}`, ...gateway];
  return { set, zones: loadZones(file, { set }), ears: [ear] };
}

function byReason(leftOut: Choice['leftOut']): Map<string, string[]> {
  return Map.groupBy(leftOut.keys(), (id) => leftOut.get(id)!);
}

function noMembersError(
  leftOut: Choice['leftOut'],
  file: string,
  zones: readonly SwarmConfig[],
): ExitError {
  const isUp = [...leftOut.values()].every((why) => why.startsWith('already running'));
  const hasConfigError = zones
    .flatMap(({ boards }) => [...boards.values()])
    .some((board) => bodyOf(board).startProblem?.(board));
  const to = (command: string) => `roost ${command}${onFile(file)}`;
  return isUp
    ? new ExitError(
        `all members are already running; watch them with ${to('top')}, or stop them with ${to('shutdown')}`,
        EXIT.config,
      )
    : new ExitError(
        'no member can start on this machine',
        hasConfigError ? EXIT.config : EXIT.unreachable,
      );
}

function needMemory(members: number): void {
  const free = availableMemory();
  const needed = members * MEMBER_BYTES;
  if (needed < free) return;
  const gigabytes = (bytes: number) => `${(bytes / 1e9).toFixed(1)} GB`;
  throw new ExitError(
    `${members} members need about ${gigabytes(needed)} of memory, but only ${gigabytes(free)} is available; ` +
      'list the members to start, or select one zone with --set zone=NAME',
    EXIT.config,
  );
}

interface UpRun {
  readonly zones: readonly SwarmConfig[];
  readonly started: readonly string[];
  readonly answers: Answers;
  readonly report: (text: string) => void;
  /** Stops the members. */
  readonly stop: () => void;
}

/**
 * Resolves to the error to exit with if a repair is unconfirmed, or `--yes` has left robots unable to
 * charge. The members keep running as long as any robot can use them.
 */
async function updateMembers(run: UpRun): Promise<ExitError | null> {
  const { started, answers, report } = run;
  const confirm: Confirm = async (question) => isAnswered(question, answers);
  const zones = run.zones.filter(({ boards }) => started.some((id) => boards.has(id)));
  const failures: string[] = [];
  let isUseless = true;
  for (const zone of zones) {
    const result = await reconcileMembers(zone, { started, confirm, say: report });
    const { problems, stranded } = result;
    isUseless &&= listedRobots(zone.roster).every(({ id }) => stranded.includes(id));
    if (isUnconfirmed(result) || (stranded.length > 0 && answers.yes)) {
      failures.push(failureText(result));
      report(`error: ${failureText(result)}`);
    } else if (stranded.length > 0) report(`warning: ${failureText(result)}`);
    else for (const { text } of problems) report(`warning: ${text}`);
  }
  if (failures.length === 0) return null;
  if (isUseless) run.stop();
  return new ExitError(failures.join('\n'), EXIT.timeout);
}

/**
 * The members of a swarm with a hub run on boards, so `roost up` runs a separate swarm instead. Its
 * name, key, broker and state differ, so no board hears it, and members.lock does not apply to it.
 *
 * Throws ConfigError if the trial would control hardware. Its files last until the process exits.
 */
export async function asTrial(
  file: string,
  zones: readonly SwarmConfig[],
  given: readonly string[],
) {
  const [real] =
    zones.flatMap(({ boards }) => [...boards]).find(([, board]) => !suitsTrial(board)) ?? [];
  if (real !== undefined)
    throw configError(
      shownPath(zones[0]!.file),
      `a swarm with a hub runs on its boards, and a trial on this computer cannot use the hardware of ${real}`,
      `start the swarm with roost flash --all${onFile(file)}, or simulate it with roost sim -c ${quoted(file)}`,
    );
  const folder = mkdtempSync(join(tmpdir(), 'roost-trial-'));
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
  const key = join(folder, 'swarm.key');
  writeNewKey(key);
  forgetRealSwarm();
  const broker = await startBroker('127.0.0.1', 0);
  const settings = {
    swarm: zones[0]!.swarm === 'trial' ? 'trial-2' : 'trial',
    key: { file: key },
    state: join(folder, 'state'),
    radio: { mqtt: broker.url },
    telemetry: { mqtt: broker.url, homeAssistant: false },
    broker: {},
  };
  const own = Object.entries(settings).map(([name, value]) => `${name}=${JSON.stringify(value)}`);
  if (!(await announceTrial(file, own))) {
    await broker.close();
    throw configError(shownPath(zones[0]!.file), 'a trial is already running', 'stop it first');
  }
  say(
    `running a private trial on this computer; add --trial to commands for it. To run the swarm on its boards, stop the trial and use: roost flash --all${onFile(file)}`,
  );
  const set = [...given, ...own];
  return { set, zones: loadZones(file, { set }), ears: [broker] };
}

/** A smart plug or a ROS robot would obey the trial over the network, while the real swarm uses it. */
function suitsTrial(board: BoardConfig): boolean {
  return ['virtual', 'program'].includes(board.kind);
}
