/** Describes the planned changes to the hub, and what they leave for the owner to do. */

import type { SwarmConfig } from '../../../firmware/config/index.ts';
import { commandFor } from '../../../firmware/index.ts';
import { plainLines } from '../../../src/common/plain-text.ts';
import { listedRobots } from '../../../src/protocol/index.ts';
import { mainBroker } from '../../broker/hub-settings.ts';
import { BROKER_BACKUPS } from '../../hub/broker-files.ts';
import type { BoardSurvey } from '../board/board-plan.ts';
import type { HubSurvey } from './hub-survey.ts';

export function hubLines({ id, facts, move, formerHubs }: HubSurvey, path: string): string[] {
  return [
    ...(move?.lines ?? []).map((line) => `${path}: set ${line}`),
    ...(facts.hasMosquitto ? [] : [`${id}: install the Debian package mosquitto`]),
    ...(facts.accounts === null ? [`${id}: set up the broker and the monitor`] : []),
    ...(facts.accounts !== null && !facts.isBrokerRunning ? [`${id}: start the broker`] : []),
    ...formerHubs.map((former) => `${former}: remove the broker and the monitor`),
  ];
}

/** What the owner must agree to, because it discards an edit. */
export function overwriteStatements(hub: HubSurvey, path: string): string[] {
  const { id, facts, before, isBrokerEdited } = hub;
  const statements: string[] = [];
  if (isBrokerEdited)
    statements.push(
      `${path} names the broker ${before!.shown}, which flashing replaces with that of the hub ${id}. ` +
        `To reach Home Assistant or a plug there, add bridge: "${before!.shown}"`,
    );
  if (facts.edited.length > 0)
    statements.push(
      `the broker's files were edited on ${id} (${plainLines(facts.edited.join(', '))}). Flashing replaces them, and keeps a copy in ${BROKER_BACKUPS}`,
    );
  return statements;
}

export function moveWarnings(hub: HubSurvey, boards: readonly BoardSurvey[]): string[] {
  const { zones, isNewUrl, formerHubs } = hub;
  const url = mainBroker(zones[0]!)!.shown;
  const monitors = boards.filter(
    ({ id, facts }) => id !== hub.id && facts.kept.monitor && !formerHubs.includes(id),
  );
  return [
    ...new Set(isNewUrl ? zones.flatMap((zone) => manualSteps(zone, url)) : []),
    ...monitors.map(
      ({ id }) =>
        `${id} runs a second monitor, which repeats notifications; stop it with: ${commandFor('flash', id, '--no-monitor')}`,
    ),
  ];
}

/** The clients that `roost flash --all` cannot move to the broker at `url`. */
function manualSteps(zone: SwarmConfig, url: string): string[] {
  const { telemetry, boards, roster, anonymous, bridge } = zone;
  const bridgeable = [
    ...(telemetry!.homeAssistant ? ['Home Assistant'] : []),
    ...[...boards].flatMap(([id, one]) =>
      one.kind === 'plug' && !one.broker ? `the smart plug of ${id}` : [],
    ),
  ];
  const robots = anonymous
    ? ['each robot']
    : listedRobots(roster).flatMap(({ id, visitor }) => (visitor ? id : []));
  return [
    ...(bridge ? [] : bridgeable).map(
      (client) =>
        `set bridge to the broker of ${client}, or connect it to ${url} (see docs/run/hub.md)`,
    ),
    ...(telemetry!.vda5050 ? [`connect your fleet manager to ${url} (see docs/run/hub.md)`] : []),
    ...robots.map((robot) => `${robot} stays on the previous broker until it is flashed`),
  ];
}
