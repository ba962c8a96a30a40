/** An operator's command with `--all`, which goes to every member that it applies to. */

import { loadZones, type SwarmConfig } from '../../firmware/config/index.ts';
import { onFile } from '../../firmware/index.ts';
import { defaultReplyTimeout } from '../../monitor/host/reply-timeout.ts';
import { hasNoTrace } from '../../monitor/server/shut-down.ts';
import { isRemoved, memberOf } from '../../monitor/view/members.ts';
import type { SwarmView } from '../../monitor/view/view.ts';
import { disabledText, type OperatorVerb, PAD_ORDERS } from '../../src/roles/index.ts';
import { ExitError } from '../cli/errors.ts';
import { printJson, say, warn } from '../cli/say.ts';
import { type CommandConnection, openCommandConnection } from '../client/connection.ts';
import {
  awaitResult,
  chargeFields,
  deliver,
  EXIT_CODES,
  type OperatorCommand,
  type Reply,
  whyNotReady,
} from './deliver.ts';
import { findTarget, type Target, targetsOf } from './targets.ts';

interface Result extends Target, Reply {
  /** It is no failure: the member is disabled, acknowledged, or a slot that no robot has drawn. */
  readonly isExcused: boolean;
}

/** Per zone. A leader, which executes the commands for bare pads, accepts no more at once. */
const MAX_CONCURRENT = 16;
const HEADINGS: Partial<Record<OperatorVerb, string>> = {
  hold: 'On hold',
  park: 'Parked',
  resume: 'Resumed',
  charge: 'Told to charge',
  cancel: 'Canceled',
};

export async function run(without: readonly string[], command: OperatorCommand): Promise<void> {
  const { verb } = command;
  const zones = loadZones(command.config, { set: command.set });
  const skipped = without.map((typed) => findTarget(zones, typed, command).id);
  const { until } = chargeFields(zones[0]!, command);
  const timeoutMs = command.timeoutMs ?? defaultReplyTimeout(zones);
  await using swarm = openCommandConnection(zones, verb, {
    replyWithinMs: timeoutMs,
    ignoresAlarms: false,
  });
  const failure = await whyNotReady(swarm);
  const before = swarm.view();
  const recipients = failure ? [] : recipientsByZone(zones, before, skipped);
  const progress = zones.some(({ telemetry }) => telemetry?.gateway) ? new Progress(verb) : null;
  const sent = recipients.map((targets, at) =>
    sendToZone(swarm, zones[at]!, targets, { ...command, timeoutMs }, progress),
  );
  let results = (await Promise.all(sent).finally(() => progress?.close())).flat();
  const withResult = async (one: Result): Promise<Result> => ({
    ...one,
    ...(await awaitResult(swarm, one, one, { timeoutMs, ...(until && { until }) })),
  });
  if (command.wait) results = await Promise.all(results.map(withResult));
  const { outcome, error } = failure ?? summaryOf(results, command);
  const members = results.map(({ id, outcome, error, code, warning, transaction, result }) => ({
    id,
    outcome,
    error,
    code,
    warning,
    transaction,
    result,
  }));
  const document = { schemaVersion: 1, verb, ok: outcome === 'ok', outcome, error, members };
  if (command.json) printJson(document);
  else printResults(results, command);
  const done = results.filter((result) => result.outcome === 'ok');
  for (const { warning } of done) if (warning) warn(warning);
  if ((verb === 'hold' || verb === 'park') && !command.json) {
    const unaddressed = recipients.flat().filter(({ id }) => !results.some((one) => one.id === id));
    noteEarlierHolds([...done, ...unaddressed], before, command);
  }
  if (error !== null) throw new ExitError(error, EXIT_CODES[outcome]);
}

/** Corridors stay open, so that robots can leave their pads. A visitor is in one list only. */
function recipientsByZone(
  zones: readonly SwarmConfig[],
  view: SwarmView,
  skipped: readonly string[],
): Target[][] {
  const taken = new Set(skipped);
  return zones.map((zone) => {
    const targets = targetsOf(zone).filter(({ id }) => {
      const member = memberOf(view, id);
      if (member && (isRemoved(member) || ('corridor' in member && member.corridor))) return false;
      return zone.boards.has(id) && !taken.has(id);
    });
    for (const { id } of targets) taken.add(id);
    return targets;
  });
}

/** Pads close last and open first, so that no robot asks for a closed pad. */
async function sendToZone(
  swarm: CommandConnection,
  zone: SwarmConfig,
  targets: readonly Target[],
  command: OperatorCommand & { readonly timeoutMs: number },
  progress: Progress | null,
): Promise<Result[]> {
  const results: Result[] = [];
  const send = async (target: Target): Promise<Result> => {
    const resumed =
      command.verb === 'resume' ? results.filter(({ outcome }) => outcome === 'ok') : [];
    const isDisabled = (): boolean => !!swarm.view().robots[target.id]?.disabled;
    // A robot cannot tell this `resume` from one that names it.
    const reply: Reply =
      command.verb === 'resume' && isDisabled()
        ? { outcome: 'refused', error: disabledText(target.id) }
        : await deliver(
            swarm,
            target,
            { ...command, charge: chargeFields(zone, command) },
            resumed.map(({ id }) => id),
          );
    progress?.finish(target.label);
    const member = memberOf(swarm.view(), target.id);
    const isSpare = zone.anonymous && target.kind === 'robot' && hasNoTrace(member);
    const staysDisabled = reply.outcome === 'refused' && isDisabled();
    return { ...target, ...reply, isExcused: isSpare || staysDisabled || member?.looked === true };
  };
  const robots = targets.filter(({ kind }) => kind === 'robot');
  // The charge of a pad powers its contacts, which is never meant for all.
  const isForPads = command.verb !== 'charge' && PAD_ORDERS.includes(command.verb);
  const pads = targets.filter(({ kind }) => kind !== 'robot' && isForPads);
  progress?.expect([...robots, ...pads].map(({ label }) => label));
  for (const group of command.verb === 'hold' ? [robots, pads] : [pads, robots])
    for (let from = 0; from < group.length; from += MAX_CONCURRENT)
      results.push(...(await Promise.all(group.slice(from, from + MAX_CONCURRENT).map(send))));
  return results;
}

function summaryOf(results: readonly Result[], { verb }: OperatorCommand): Reply {
  const failed = results.filter(({ outcome, isExcused }) => outcome !== 'ok' && !isExcused);
  const [worst] = failed.toSorted((a, b) => EXIT_CODES[b.outcome] - EXIT_CODES[a.outcome]);
  if (!worst) return { outcome: 'ok', error: null };
  if (failed.every(({ result }) => result))
    return { outcome: worst.outcome, error: `the level was not reached by ${labelsOf(failed)}` };
  return {
    outcome: worst.outcome,
    error: `${verb} was not confirmed by ${labelsOf(failed)}; run the command again later, or skip a member with --without`,
  };
}

function printResults(results: readonly Result[], { verb, wait }: OperatorCommand): void {
  const done = results.filter(({ outcome }) => outcome === 'ok');
  if (done.length > 0)
    process.stdout.write(`${wait ? 'Reached' : HEADINGS[verb]}: ${labelsOf(done)}\n`);
  for (const { label, outcome, error, isExcused } of results) {
    if (outcome === 'refused') say(`${label} refused: ${error}`);
    else if (error !== null) say(isExcused ? `skipped ${label}, which is not running` : error);
  }
}

/** Such a hold has its own reason, and should not end with the others in the morning. */
function noteEarlierHolds(
  members: readonly Target[],
  before: SwarmView,
  { config }: OperatorCommand,
): void {
  const held = members
    .filter(({ id }) => !before.robots[id]?.disabled)
    .filter(({ id }) => before.robots[id]?.held ?? (before.pads[id]?.service ?? 'open') !== 'open');
  if (held.length === 0 || held.length === members.length) return;
  const ids = held.map(({ id }) => id).join(',');
  say(
    `already on hold: ${labelsOf(held)}; to resume only the others, run: roost resume --all --without ${ids}${onFile(config)}`,
  );
}

function labelsOf(targets: readonly Target[]): string {
  return targets.map(({ label }) => label).join(', ');
}

const EVERY_MS = 2000;

/** Names the members that a command for the whole fleet still waits for behind a gateway. */
export class Progress {
  private readonly awaited = new Set<string>();
  private readonly timer: NodeJS.Timeout;
  private total = 0;
  private shown = '';

  constructor(verb: string) {
    this.timer = setInterval(() => {
      const { awaited, total } = this;
      const text = `${verb}: ${total - awaited.size} of ${total} done; waiting for ${[...awaited].join(', ')}`;
      if (text !== this.shown) say(text);
      this.shown = text;
    }, EVERY_MS);
  }

  expect(labels: readonly string[]): void {
    for (const label of labels) this.awaited.add(label);
    this.total += labels.length;
  }

  finish(label: string): void {
    this.awaited.delete(label);
  }

  close(): void {
    clearInterval(this.timer);
  }
}
