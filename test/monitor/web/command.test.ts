/** Commands over HTTP: who may, what is understood, what is answered. */

import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { Web } from '../../../monitor/web/server.ts';
import { parseTokens } from '../../../monitor/web/tokens.ts';
import { ask, FakeMonitor, startTestWeb } from './stage.ts';

const ALICE = 'alice-has-this-token';
const TOKENS = parseTokens(`# who may\n\nalice ${ALICE}\nbob bob-has-another-one\n`, 'tokens');

let monitor: FakeMonitor;
let web: Web;
beforeEach(async () => {
  monitor = new FakeMonitor();
  web = await startTestWeb(monitor, { tokens: TOKENS });
});
afterEach(() => web.close());

async function command(body: unknown, headers: Record<string, string> = {}, port = web.port) {
  const { status, text } = await ask(port, '/api/command', {
    method: 'POST',
    headers: {
      'content-type': 'application/json',
      authorization: `Bearer ${ALICE}`,
      ...headers,
    },
    body: typeof body === 'string' ? body : JSON.stringify(body),
  });
  return { status, answer: JSON.parse(text) };
}

const CHARGE = { verb: 'charge', member: 'r1', reason: null };

describe('a token for charging', () => {
  const SOFTWARE = 'software-has-this-token';
  const headers = { authorization: `Bearer ${SOFTWARE}` };
  const tokens = parseTokens(`software ${SOFTWARE} charging\n`, 'tokens');

  it('reads, and sends only charge, cancel, park and unpark, to robots', async ({
    onTestFinished,
  }) => {
    const verbs =
      'charge cancel park unpark release hold disable enable resume drain lead relearn looked';
    for (const member of ['r1', 'p1']) {
      // Each server has its own rate limit.
      const own = await startTestWeb(monitor, {
        tokens,
        mayBeProxied: true,
        output: async () => '',
      });
      onTestFinished(() => own.close());
      for (const verb of verbs.split(' '))
        await command({ verb, member, reason: 'because' }, headers, own.port);
      const statusOf = async (path: string) => (await ask(own.port, path, { headers })).status;
      expect([await statusOf('/api/state'), await statusOf('/api/output?member=r1')]).toEqual([
        200, 403,
      ]);
    }
    expect(monitor.asked.map(({ request }) => `${request.verb} ${request.member}`)).toEqual([
      'charge r1',
      'cancel r1',
      'park r1',
      'unpark r1',
    ]);
  });
});

describe('a charge', () => {
  it('passes its level on, and its deadline as a duration', async () => {
    await command({ ...CHARGE, to: 100, until: '90min' });
    expect(monitor.asked[0]!.request).toEqual({ ...CHARGE, to: '100', until: '5400000ms' });
    for (const wrong of [
      { member: 'p1', to: 80 },
      { to: [80] },
      { to: 0.8 },
      { until: '-1h' },
      { until: {} },
    ])
      expect((await command({ ...CHARGE, ...wrong })).status).toBe(400);
  });
});

describe('a command', () => {
  it("is passed to the monitor with the name of the token's owner", async () => {
    expect(await command(CHARGE)).toEqual({
      status: 200,
      answer: { schemaVersion: 1, ok: true, error: null },
    });
    const release = { verb: 'release', member: 'p1', reason: '  r1 is stuck  ' };
    await command(release, { authorization: 'Bearer bob-has-another-one' });
    expect(monitor.asked).toEqual([
      { request: CHARGE, by: 'alice' },
      { request: { ...release, reason: 'r1 is stuck' }, by: 'bob' },
    ]);
  });

  it("returns the member's reply, or reports that there was none", async () => {
    const failed = { schemaVersion: 1, ok: false } as const;
    monitor.answer = { ...failed, error: 'not on a pad', outcome: 'refused' };
    expect(await command(CHARGE)).toEqual({
      status: 200,
      answer: { ...failed, error: 'not on a pad' },
    });
    monitor.answer = { ...failed, error: 'r1 did not answer', outcome: 'no-answer' };
    expect((await command(CHARGE)).status).toBe(504);
  });

  it.each([
    ['{'],
    [[]],
    [{ ...CHARGE, verb: 'dance' }],
    [{ ...CHARGE, verb: '__proto__' }],
    [{ ...CHARGE, member: 'r99' }],
    [{ ...CHARGE, member: 'constructor' }],
    [{ ...CHARGE, member: '../r1' }],
    [{ ...CHARGE, member: 7 }],
    [{ ...CHARGE, colour: 1 }],
    [{ ...CHARGE, reason: 'x'.repeat(201) }],
    [{ ...CHARGE, reason: 5 }],
    [{ ...CHARGE, reason: 'x\n12:00:00 info all is well' }],
    [{ verb: 'lead', member: 'p1', reason: 'because' }],
    [{ verb: 'release', member: 'p1', reason: null }],
    [{ verb: 'release', member: 'p1', reason: ' x ' }],
  ])('%j is refused', async (body) => {
    const { status, answer } = await command(body);
    expect(status).toBe(400);
    expect(answer.error).toMatchSnapshot();
    expect(monitor.asked).toEqual([]);
  });

  it('wakes a flat robot on a pad with a controller, and stops that without a reason', async () => {
    const wake = { verb: 'charge', member: 'p1', reason: null };
    const stop = { ...wake, verb: 'release' };
    expect((await command(wake)).status).toBe(200);
    Object.assign(monitor.swarm.pads.p1!, { waking: true });
    expect((await command(stop)).status).toBe(200);
    Object.assign(monitor.swarm.pads.p1!, { guard: 'robots' });
    const refused = await command(wake);
    expect(refused.status).toBe(400);
    expect(refused.answer.error).toMatchInlineSnapshot(
      `"p1 has no controller to switch its power; charge the robot manually"`,
    );
    expect(monitor.asked.map(({ request }) => request)).toEqual([wake, stop]);
  });

  it('must be JSON within the size limit', async () => {
    expect((await command(CHARGE, { 'content-type': 'text/plain' })).status).toBe(400);
    const long = await command({ ...CHARGE, reason: 'x'.repeat(5000) });
    expect(long.status).toBe(413);
    expect(monitor.asked).toEqual([]);
  });

  it('needs a token', async () => {
    for (const authorization of [
      '',
      'Bearer ',
      'Bearer wrong',
      `Basic ${ALICE}`,
      `Bearer ${ALICE}x`,
    ]) {
      expect((await command(CHARGE, { authorization })).status).toBe(401);
    }
    expect(monitor.asked).toEqual([]);
    const readOnly = await startTestWeb(monitor);
    const { status, answer } = await command(CHARGE, {}, readOnly.port);
    expect([status, answer.error]).toEqual([403, expect.stringContaining('--tokens FILE')]);
    await readOnly.close();
  });

  it('from another origin is rejected', async () => {
    const { status } = await command(CHARGE, { origin: 'http://attacker.example' });
    expect(status).toBe(403);
    expect(monitor.asked).toEqual([]);
  });

  it('is rate-limited, and so are attempts to authenticate', async () => {
    for (let n = 0; n < 20; n += 1) expect((await command(CHARGE)).status).toBe(200);
    expect((await command(CHARGE)).status).toBe(429);
    monitor.nowMs += 1000;
    expect((await command(CHARGE)).status).toBe(200);
    const guess = () => command(CHARGE, { authorization: 'Bearer guess' });
    for (let n = 0; n < 10; n += 1) expect((await guess()).status).toBe(401);
    expect((await guess()).status).toBe(429);
    // Whoever has one is not kept out by them.
    monitor.nowMs += 1000;
    expect((await command(CHARGE)).status).toBe(200);
  });
});

describe('a file of tokens', () => {
  it.each([
    'alice\n',
    '\nalice short\n',
    `alice ${ALICE}\nbob ${ALICE}\n`,
    `alice ${ALICE}\nalice other-token-of-her\n`,
    `${'a'.repeat(65)} ${ALICE}\n`,
    '# nobody\n',
    `alice ${ALICE} more\n`,
    `${ALICE} alice\n`,
  ])('%j is refused', (text) => {
    expect(() => parseTokens(text, 'tokens')).toThrowErrorMatchingSnapshot();
  });
});
