/** A browser and a packet capture on a host in another network namespace. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { killAll, run } from '../integration/processes/run.ts';
import { CHROMIUM, launchChromium, openPage } from './browser.ts';
import { until } from './until.ts';

/** Prefixes a command so that it runs on the host. */
type OnHost = (command: readonly string[]) => string[];

/** Prints every frame on eth0 as a line of hex digits. */
const CAPTURE = `
import socket
tap = socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.htons(3))
tap.bind(("eth0", 0))
print(flush=True)
while True: print(tap.recv(1 << 17).hex(), flush=True)`;

/** Opens the link, presses r1's button `verb`, and checks that no secret was on the wire. */
export async function expectPrivateButton(
  on: OnHost,
  folder: string,
  link: string,
  verb: string,
): Promise<void> {
  const capture = run('capture', on(['python3', '-c', CAPTURE]), { keepOutput: true });
  onTestFinished(() => killAll([capture]));
  await until('the capture runs', () => capture.output().length > 0, 60_000);
  const launcher = join(folder, 'chromium');
  writeFileSync(launcher, `#!/bin/sh\nexec ${on([CHROMIUM]).join(' ')} "$@"\n`, { mode: 0o755 });
  const browser = await launchChromium(launcher);
  onTestFinished(() => browser.close());
  const { page } = await openPage(browser, link, { acceptsCertificate: true });
  await page.locator('main[data-live="yes"]').waitFor();
  const cookies = await page.context().cookies();
  expect(cookies).toMatchObject([{ secure: true }]);

  // A notification's link has no token, and that of an earlier release has no HTTPS.
  const { host, hash } = new URL(link);
  const tab = await page.context().newPage();
  await tab.goto(`http://${host}/#swarm/r1`);
  await tab.locator(`[data-verb="${verb}"]`).click();
  const reply = tab.waitForResponse('**/api/command');
  await tab.locator('.confirm [type="submit"]').click();
  expect(await (await reply).json()).toMatchObject({ ok: true });

  const wire = Buffer.from(capture.output().join(''), 'hex').toString('latin1');
  // The redirect shows that the capture can read plain text.
  expect(wire.includes(`location: https://${host}/`)).toBe(true);
  for (const secret of [hash.slice('#token='.length), cookies[0]!.value, 'api/'])
    expect(wire.includes(secret), secret).toBe(false);
}
