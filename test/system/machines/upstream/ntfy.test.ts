/** The monitor's service notifies Debian's ntfy over HTTPS, with the URL from the manual. */

import { expect, test } from 'vitest';
import { SERVERS } from '../root.ts';
import { EVENTUALLY, fromManual, type Lab, useLabs } from './lab.ts';

const TOPIC_URL = 'https://owner:secret@hub.local:8443/alarms';
const TRUST = 'NODE_EXTRA_CA_CERTS=/etc/tls/ca.crt';
/** This name would break a message that ntfy took for a template or for part of the URL. */
const NAME = 'Zoë & {{.id}}';
const openLab = useLabs(SERVERS, 'r1');

/** What a subscribed phone would show. */
async function received(lab: Lab): Promise<{ title: string; message: string }[]> {
  const lines = await lab.run(`curl -fsS --cacert /etc/tls/ca.crt '${TOPIC_URL}/json?poll=1'`);
  return JSON.parse(`[${lines.replaceAll('\n', ',')}]`);
}

async function startNtfy(lab: Lab): Promise<void> {
  lab.write(
    '/etc/ntfy/server.yml',
    `listen-http: 127.0.0.1:8081
listen-https: 127.0.0.1:8443
cert-file: /etc/tls/server.crt
key-file: /etc/tls/server.key
auth-file: /var/lib/ntfy/users.db
auth-default-access: deny-all
visitor-request-limit-burst: 10000
`,
  );
  await lab.run('install -d -o _ntfy /var/lib/ntfy; systemctl start ntfy');
  await lab.untilListening(8443);
  await lab.run('NTFY_PASSWORD=secret ntfy user add --role admin owner');
}

test('ntfy receives the test, an alarm and its end, once its CA is trusted', async () => {
  const lab = await openLab();
  await startNtfy(lab);
  // Debian's version is too old for a template in the priority.
  const unsupported = fromManual('run/notifications.md', /(?<=`)&p=[^`]+/);
  const query = fromManual('run/notifications.md', /\?tpl=[^"]+/).replace(unsupported, '');
  await lab.run(`umask 077; echo '${TOPIC_URL}${query}' >notify.url`);
  lab.append('swarm.yaml', `${fromManual('run/notifications.md', /notify: {[^`]+/)}\n`);
  lab.edit('swarm.yaml', 'id: r1,', `id: r1, name: "${NAME}",`);

  await expect(lab.run('roost monitor --notify-test')).rejects.toThrow('NODE_EXTRA_CA_CERTS');
  expect(await received(lab)).toEqual([]);
  await lab.run(`${TRUST} roost monitor --notify-test`);
  expect(await received(lab)).toMatchObject([{ title: expect.stringMatching(/^orchard: Test/) }]);

  await lab.startMosquitto();
  await lab.run(
    `mkdir /etc/systemd/system/roost-monitor.service.d
     printf '[Service]\\nEnvironment=${TRUST}\\n' >/etc/systemd/system/roost-monitor.service.d/ca.conf
     roost flash p1 --here --monitor --wait 4m`,
  );
  await lab.startMember('r1');
  await lab.expectCharging();

  const expectNotification = async (prefix: RegExp, cause: () => Promise<unknown>) => {
    const known = (await received(lab)).length;
    await cause();
    await expect
      .poll(async () => (await received(lab)).slice(known), EVENTUALLY)
      .toContainEqual(
        expect.objectContaining({
          title: expect.stringContaining(NAME),
          message: expect.stringMatching(prefix),
        }),
      );
  };
  await expectNotification(/^(Warning|Critical): /, () => lab.run('systemctl kill -s KILL r1'));
  await expectNotification(/^Cleared: /, () => lab.run('systemctl restart r1'));
});
