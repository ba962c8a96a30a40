/** Notifications from a real monitor, about real members, to real webhooks. */

import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { GROUP_WAIT_MS } from '../../../monitor/notify/alarm-tracker.ts';
import type { Notification } from '../../../monitor/notify/notification.ts';
import { notifyFailureText } from '../../../monitor/notify/outbox.ts';
import type { SwarmView } from '../../../monitor/view/view.ts';
import { freePort } from '../../support/free-port.ts';
import { startWebhook } from '../../support/webhook-server.ts';
import { killAll } from './run.ts';
import { messagePattern } from './stable-text.ts';
import { PATIENT, roost, type Swarm, withSwarm } from './swarm.ts';

/** r1 needs a charge at the start, and that takes minutes. */
const ONE_CHARGING = {
  ...{ name: 'notify', robots: 3, speed: 10, tireless: ['r2', 'r3'], battery: () => 30 },
  ...{ timing: PATIENT, telemetry: true },
};

async function startMonitor(swarm: Swarm, urls: readonly string[]) {
  const options = urls.flatMap((url) => ['--notify', `${url}/SECRET?token=SECRET`]);
  const child = roost('monitor', ['monitor', '-c', swarm.file, '--http', '0', ...options]);
  swarm.defer(() => killAll([child]));
  const address = () => /http:\/\/127\.0\.0\.1:\d+\/(?=\s)/.exec(child.log())?.[0];
  await swarm.until('the monitor serves its page', () => address() !== undefined);
  const view = async () => (await (await fetch(`${address()}api/state`)).json()) as SwarmView;
  return { child, view };
}

function summaryOf(received: readonly Notification[]) {
  return received.map(({ event, alarms }) => [event, ...alarms.map(({ member }) => member)]);
}

// test/monitor/notify/notifier.test.ts covers outages of minutes to days in virtual time.
test('a robot killed while charging is one alarm and one clearance, also for a webhook that starts late', async () => {
  await withSwarm(ONE_CHARGING, async (swarm) => {
    const webhook = await startWebhook();
    const port = await freePort();
    const urls = [`http://me:SECRET@127.0.0.1:${port}`, webhook.url];
    swarm.startAll();
    await swarm.someoneInside(['r1']);
    const first = await startMonitor(swarm, urls);
    await swarm.until('the monitor sees r1 charging', async () => {
      return (await first.view()).robots.r1?.phase === 'charging';
    });

    await swarm.kill('r1');
    await swarm.until('the alarm arrives', () => webhook.received.length > 0);
    expect(webhook.received[0]).toMatchObject({ severity: 'critical', alarms: [{ pad: 'p1' }] });
    expect(webhook.received[0]!.title).toContain('r1');
    swarm.start('r1');
    await swarm.until('the alarm clears', () => webhook.received.length > 1);
    const logs = (text: string) => first.child.log().includes(text);
    await swarm.until('both are logged', () => webhook.received.every(({ title }) => logs(title)));
    expect(first.child.log()).toContain(webhook.received[0]!.alarms[0]!.id);
    expect(first.child.log()).toMatch(messagePattern((any) => notifyFailureText(any, any, 1)));

    // Neither a planned shutdown nor a restart of the monitor is worth a message.
    const shutdown = roost('shutdown', ['shutdown', '-c', swarm.file]);
    swarm.defer(() => killAll([shutdown]));
    await swarm.until('the swarm has stopped', () => !shutdown.isAlive());
    await swarm.until('the monitor has noticed', () => /all-silent/.test(first.child.log()));
    await killAll([first.child]);
    const second = await startMonitor(swarm, urls);
    await swarm.until('the new monitor has noticed', () => /all-silent/.test(second.child.log()));
    await sleep(GROUP_WAIT_MS + 2000);

    const late = await startWebhook({ port });
    await swarm.until('the late webhook has both', () => late.received.length > 1);
    const expected = [
      ['raised', 'r1'],
      ['cleared', 'r1'],
    ];
    expect(summaryOf(webhook.received)).toEqual(expected);
    expect(summaryOf(late.received)).toEqual(expected);
    const served = JSON.stringify(await second.view());
    expect(first.child.log() + second.child.log() + served).not.toContain('SECRET');
  });
});
