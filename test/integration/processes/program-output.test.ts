/** An owner reads the output of a Python program that prints without end, and fails to dock. */

import { appendFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connectAsync } from 'mqtt';
import { expect, test } from 'vitest';
import { newKeyText } from '../../../firmware/settings/key.ts';
import { ROOST, roost } from '../../bin/run-roost.ts';
import { axeFindings, launchChromium, openPage, picture } from '../../support/browser.ts';
import { startMonitor, TOKEN } from './monitored.ts';
import { run } from './run.ts';
import { withSwarm } from './swarm.ts';

const FLOODING_DOCK = `
def battery():
    return 25

def dock(pad):
    for _ in range(20):
        print("<b>tick</b>\\x1b[2J\\n" * 5000)
    raise OSError("no beacon")
`;
const TRACEBACK = /Traceback.*? {2}File ".*?motors\.py", line \d+, in dock\n.*?OSError: no beacon/s;

test('the key or the token shows a whole traceback after a flood, as text', async () => {
  await withSwarm({ name: 'program-output', robots: 1, telemetry: true }, async (swarm) => {
    const type = (line: string) => roost(line.split(' '), { cwd: swarm.folder });
    for (const file of [swarm.file, swarm.keyFile]) rmSync(file);
    await type(`init --swarm yard --robots 1 --board program --broker ${swarm.broker.url}`);
    appendFileSync(join(swarm.folder, 'motors.py'), FLOODING_DOCK);
    const url = await startMonitor(swarm);
    swarm.startAll();
    await swarm.line('dock() fails', ({ code }) => code === 'program-fault', 0);
    await type('hold r1');
    await swarm.until('the traceback is logged', () =>
      swarm.process('r1').log().includes('program: OSError'),
    );

    const { stdout } = await type('logs r1 --output');
    expect(stdout).toMatch(TRACEBACK);
    expect(stdout).toMatch(/\d{2},\d{3} lines/);
    expect(stdout).not.toContain('\x1b');
    expect(swarm.process('r1').log().length).toBeLessThan(200_000);

    expect((await fetch(`${url}/api/output?member=r1`)).status).toBe(401);
    const browser = await launchChromium();
    swarm.defer(() => browser.close());
    const { page } = await openPage(browser, `${url}/#token=${TOKEN.secret}`, {
      width: 390,
      height: 844,
    });
    await page.locator('table.robots').getByRole('link', { name: 'r1' }).click();
    await page.getByText('Program output').click();
    const shown = page.locator('.program-output');
    await shown.getByText('OSError: no beacon').last().scrollIntoViewIfNeeded();
    expect(await shown.textContent()).toMatch(TRACEBACK);
    expect(await shown.textContent()).toContain('<b>tick</b>');
    await picture(page, 'program-output', false);
    // The sticky header may cover half of a link, which axe would report as too small.
    await page.locator('.panel').evaluate((panel) => panel.scrollTo(0, 0));
    expect(await axeFindings(page)).toEqual([]);

    writeFileSync(swarm.keyFile, newKeyText());
    expect(await type('logs r1 --output')).toMatchObject({ code: 4, stdout: '' });
  });
});

test('Ctrl-C ends logs --follow with 0 while a request is unanswered', async () => {
  await withSwarm({ name: 'output-interrupted', robots: 1, telemetry: true }, async (swarm) => {
    for (const file of [swarm.file, swarm.keyFile]) rmSync(file);
    const init = `init --swarm yard --robots 1 --board program --broker ${swarm.broker.url}`;
    await roost(init.split(' '), { cwd: swarm.folder });
    const listener = await connectAsync(swarm.broker.url);
    swarm.defer(() => listener.endAsync(true));
    await listener.subscribeAsync('roost/yard/robots/r1/cmd/output');
    const logs = run('logs', [ROOST, 'logs', 'r1', '--output', '--follow', '-c', swarm.file]);
    await new Promise((resolve) => listener.once('message', resolve));
    logs.signal('SIGINT');
    expect(await logs.ended, logs.log()).toMatchObject({ code: 0 });
  });
});
