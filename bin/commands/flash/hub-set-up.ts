import { type SwarmConfig, shownPath } from '../../../firmware/config/index.ts';
import { commandFor } from '../../../firmware/index.ts';
import { connectsToBroker } from '../../../firmware/mqtt/index.ts';
import { writeAtomically } from '../../../firmware/store/index.ts';
import { listedRobots } from '../../../src/protocol/index.ts';
import { hostAndPort, mainBroker } from '../../../tools/broker/hub-settings.ts';
import { advanceClock } from '../../../tools/flash/board-clock.ts';
import type { SurveyedBoard } from '../../../tools/flash/flash-all.ts';
import { FlashError } from '../../../tools/flash/flash-error.ts';
import { networkAddress } from '../../../tools/flash/monitor-address.ts';
import { brokerFiles } from '../../../tools/hub/broker-files.ts';
import { applyBroker, installMosquitto, removeBroker } from '../../../tools/hub/broker-service.ts';
import { isRevoked, leavers } from '../../../tools/hub/leavers.ts';
import { discardHubSecrets, renewHubCertificates } from '../../../tools/hub/secrets.ts';
import { ANONYMOUS_FILE, acceptsAnonymous, canReach } from '../../../tools/hub/survey.ts';
import { type HubPlan, hasAccount } from './hub-plan.ts';
import { keepSecrets } from './hub-secrets.ts';

const PLAIN_PORT = 1883;

/**
 * Starts the broker. The swarm file changes only after the `newcomers` have reached it, because a
 * member with a second link passes its health check even without the broker.
 */
export async function setUpHub(plan: HubPlan, newcomers: readonly SurveyedBoard[]): Promise<void> {
  const { command, reporter, id, shell, facts, zones, move } = plan;
  const config = zones[0]!;
  const broker = mainBroker(config)!;
  if (!facts.hasMosquitto) {
    reporter.log(`installing mosquitto on ${id}; this can take a few minutes`);
    // apt rejects package lists that seem to come from the future.
    await advanceClock(shell, reporter);
    await installMosquitto(shell);
  }
  if (plan.deletedHub !== undefined) {
    discardHubSecrets(config);
    plan.secrets.complete(zones);
    reporter.warn(
      `switch off ${plan.deletedHub} afterward, because its monitor would send false alarms. The page gets a new token`,
    );
  }
  const { written, notes } = renewHubCertificates(config);
  if (written.length > 0) reporter.log(`renewed ${written.map(shownPath).join(', ')}`);
  for (const note of notes) reporter.warn(note);
  keepSecrets(plan.secrets, plan);
  const files = brokerFiles(zones, leavingAccounts(plan));
  if (await applyBroker(shell, files)) reporter.log(`the broker is running at ${broker.shown}`);
  for (const board of newcomers.filter((one) =>
    zones.some((zone) => zone.boards.has(one.id) && connectsToBroker(zone, one.id)),
  ))
    if (!(await canReach(board.shell, broker, facts)))
      throw new FlashError(
        'unreachable',
        `${board.id} cannot connect to ${broker.shown}; open TCP port ${broker.port} in the firewall of ${id}, ` +
          `and check that ${board.id} can resolve ${broker.host}. No board was flashed`,
      );
  if (move === null) return;
  writeAtomically(command.config, move.text);
  reporter.log(`updated ${command.config}`);
  if (plan.before?.shown !== broker.shown)
    for (const step of new Set(zones.flatMap((zone) => manualSteps(zone, broker.shown))))
      reporter.warn(step);
  for (const board of plan.boards)
    if (board.id !== id && board.facts.kept.monitor && !plan.formerHubs.includes(board))
      reporter.warn(
        `${board.id} runs a second monitor, which repeats notifications; stop it with: ${commandFor('flash', board.id, '--no-monitor')}`,
      );
}

/** The clients that `roost flash --all` cannot move to the broker at `url`. */
function manualSteps({ telemetry, boards, roster, anonymous }: SwarmConfig, url: string): string[] {
  const clients = [
    ...(telemetry!.homeAssistant ? ['Home Assistant'] : []),
    ...(telemetry!.vda5050 ? ['your fleet manager'] : []),
    ...[...boards].flatMap(([id, one]) =>
      one.kind === 'plug' && !one.broker ? `the smart plug of ${id}` : [],
    ),
  ];
  const robots = anonymous
    ? ['each robot']
    : listedRobots(roster).flatMap(({ id, visitor }) => (visitor ? id : []));
  return [
    ...clients.map((client) => `connect ${client} to ${url} (see docs/run/hub.md)`),
    ...robots.map((robot) => `${robot} stays on the previous broker until it is flashed`),
  ];
}

/** An account that the hub has deleted never comes back for a deleted member. */
function leavingAccounts({ zones, facts, lockedOut }: HubPlan): string[] {
  return zones
    .flatMap((zone) =>
      leavers(zone)
        .filter((id) => !isRevoked(zone, id))
        .filter((id) => facts.accounts === null || hasAccount(facts, zone, id)),
    )
    .filter((id) => !lockedOut.includes(id));
}

/** Call this once all boards use the hub's broker. */
export async function retireOldBrokers(plan: HubPlan): Promise<void> {
  const { command, reporter, shell, facts, before, move, formerHubs } = plan;
  // A skipped board may still need its broker.
  if (!command.without?.length) for (const board of formerHubs) await removeBroker(board.shell);
  const plugs = plan.zones
    .flatMap(({ boards }) => [...boards.values()])
    .filter(({ kind }) => kind === 'plug');
  const unused = `is still open to anyone on the network, ${plugs.length > 0 ? 'and a smart plug may still need it' : 'but flashed members no longer use it'}`;
  const own = facts.hasAnonymousFile ? await networkAddress(shell) : null;
  if (own !== null && (await acceptsAnonymous(shell, own, PLAIN_PORT))) {
    const close = `sudo mv ${ANONYMOUS_FILE} ${ANONYMOUS_FILE}.off`;
    reporter.warn(
      `the old anonymous listener on port ${PLAIN_PORT} of ${plan.id} ${unused}. If nothing else needs it, close it: ` +
        `${shell.manualCommand(close)} && ${shell.manualCommand('sudo systemctl restart mosquitto')}`,
    );
    return;
  }
  if (
    move &&
    before?.scheme === 'mqtt' &&
    (await acceptsAnonymous(shell, before.host, before.port))
  )
    reporter.warn(
      `the old anonymous listener at ${hostAndPort(before.host, before.port)} ${unused}. If nothing else needs it, remove it from that broker's configuration`,
    );
}
