/** Carries out the steps that set up the hub. */

import { shownPath } from '../../../firmware/config/index.ts';
import { hostAndPort, mainBroker } from '../../broker/hub-settings.ts';
import { brokerFiles } from '../../hub/broker-files.ts';
import { discardHubSecrets, renewHubCertificates } from '../../hub/secrets.ts';
import type { BoardShell } from '../../shell/board-shell.ts';
import { FlashError } from '../../shell/flash-error.ts';
import { advanceClock } from '../board/board-clock.ts';
import type { FlashReporter } from '../context.ts';
import { applyBroker, installMosquitto, removeBroker } from '../hub/broker-service.ts';
import {
  BRIDGE_CONNECTED,
  bridgeStatus,
  type MonitorPage,
  monitorPage,
  networkAddress,
  startMonitor,
} from '../hub/monitor.ts';
import { ANONYMOUS_FILE, acceptsAnonymous, canReach } from '../hub/survey.ts';
import type { HubSurvey } from './hub-survey.ts';
import type { HubStep } from './steps.ts';
import type { Session } from './survey.ts';

const PLAIN_PORT = 1883;

/** Resolves to the monitor's page if the step starts it. Rejects with a FlashError. */
export async function applyHubStep(
  { reporter, connections, secrets }: Session,
  hub: HubSurvey,
  step: HubStep,
): Promise<MonitorPage | null> {
  const { id, facts, zones } = hub;
  const shell = await connections.shell(id);
  const config = zones[0]!;
  const broker = mainBroker(config)!;
  switch (step.kind) {
    case 'install-mosquitto':
      reporter.log(`installing mosquitto on ${id}; this can take a few minutes`);
      // apt rejects package lists that seem to come from the future.
      await advanceClock(shell, reporter);
      await installMosquitto(shell, reporter);
      return null;
    case 'replace-hub-secrets':
      discardHubSecrets(config);
      secrets.complete(zones);
      reporter.warn(
        `switch off ${step.deletedHub} afterward, because its monitor would send false alarms. The page gets a new token`,
      );
      return null;
    case 'renew-certificates': {
      const { written, notes } = renewHubCertificates(config);
      if (written.length > 0) reporter.log(`renewed ${written.map(shownPath).join(', ')}`);
      for (const note of notes) reporter.warn(note);
      return null;
    }
    case 'configure-broker':
      if (await applyBroker(shell, brokerFiles(zones, step.leaving)))
        reporter.detail(`the broker is running at ${broker.shown}`);
      return null;
    case 'check-broker':
      if (await canReach(await connections.shell(step.id), broker, facts)) return null;
      throw new FlashError(
        'unreachable',
        `${step.id} cannot connect to ${broker.shown}; open TCP port ${broker.port} in the firewall of ${id}, ` +
          `and check that ${step.id} can resolve ${broker.host}. No board was flashed`,
      );
    case 'remove-broker':
      await removeBroker(await connections.shell(step.id));
      return null;
    case 'check-old-listener':
      await warnOfOldListener(hub, shell, reporter);
      return null;
    case 'start-monitor':
      await startMonitor(shell);
      return monitorPage(shell, broker.host);
    case 'check-bridge': {
      const status = await bridgeStatus(shell);
      if (status === BRIDGE_CONNECTED) reporter.log('the bridge is connected');
      else if (status !== null)
        reporter.warn(
          `the bridge is down, and keeps trying: ${status}. The login and caFile of the other broker belong under bridge`,
        );
      return null;
    }
  }
}

async function warnOfOldListener(
  { id, zones, facts, before, move }: HubSurvey,
  shell: BoardShell,
  reporter: FlashReporter,
): Promise<void> {
  const plugs = zones
    .flatMap(({ boards }) => [...boards.values()])
    .filter(({ kind }) => kind === 'plug');
  const unused = `is still open to anyone on the network, ${plugs.length > 0 ? 'and a smart plug may still need it' : 'but flashed members no longer use it'}`;
  const own = facts.hasAnonymousFile ? await networkAddress(shell) : null;
  if (own !== null && (await acceptsAnonymous(shell, own, PLAIN_PORT))) {
    const close = `sudo mv ${ANONYMOUS_FILE} ${ANONYMOUS_FILE}.off`;
    reporter.warn(
      `the old anonymous listener on port ${PLAIN_PORT} of ${id} ${unused}. If nothing else needs it, close it: ` +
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
