/** Commands: told on the right topic, answered once, and kept with who asked. */

import { describe, expect, it } from 'vitest';
import { MonitorStage, START_MS } from './stage.ts';

const ALL = { fromMs: START_MS - 1000, toMs: START_MS + 86_400_000 };
const CHARGE = { verb: 'charge', member: 'r1', reason: null } as const;

function commandsOf(stage: MonitorStage) {
  stage.history.flush();
  return stage.monitor.queries!.commands(ALL).commands;
}

describe('a command', () => {
  it('is sent to the member with a transaction ID, and returns the reply', async () => {
    const stage = new MonitorStage();
    const answer = stage.monitor.command(CHARGE, 'alice');
    const [sent] = stage.publishedOn('roost/orchard/robots/r1/cmd/charge');
    expect(JSON.parse(sent!.text)).toEqual({ transaction: 't1', by: 'alice' });
    expect(sent!.retain).toBe(false);
    expect(commandsOf(stage)[0]!.outcome).toBe('sent');
    stage.hear('robots/r1/cmd/charge/reply', { status: 'ok', transaction: 't1' });
    expect(await answer).toEqual({
      schemaVersion: 1,
      ok: true,
      error: null,
      outcome: 'ok',
      transaction: 't1',
    });
    expect(commandsOf(stage)).toEqual([
      { ...CHARGE, atMs: START_MS, by: 'alice', outcome: 'ok', error: null },
    ]);
  });

  it('ignores malformed replies, and those of other members or transactions', async () => {
    const stage = new MonitorStage();
    const answer = stage.monitor.command(CHARGE, 'alice');
    const ok = { status: 'ok', transaction: 't1' };
    stage.hear('robots/r2/cmd/charge/reply', ok);
    stage.hear('robots/r1/cmd/hold/reply', ok);
    stage.hear('robots/r1/cmd/charge/reply', { ...ok, transaction: 't2' });
    stage.hear('robots/r1/cmd/charge/reply', '{');
    stage.hear('robots/r1/cmd/charge/reply', `${JSON.stringify(ok)}${' '.repeat(9000)}`);
    const refusal = { status: 'error', error: `full${'!'.repeat(999)}`, transaction: 't1' };
    stage.hear('robots/r1/cmd/charge/reply', refusal);
    const { ok: isOk, error, outcome } = await answer;
    expect([isOk, outcome]).toEqual([false, 'refused']);
    expect(error).toMatch(/^full!{100,}$/);
    expect(error!.length).toBe(500);
  });

  it('times out without a reply', async () => {
    const stage = new MonitorStage();
    const answer = stage.monitor.command(CHARGE, 'alice');
    await stage.wait(5000);
    expect((await answer).outcome).toBe('no-answer');
    expect((await answer).error).toMatchInlineSnapshot(
      `"r1 did not reply within 5 s; it may still execute the command"`,
    );
    // Too late to change anything.
    stage.hear('robots/r1/cmd/charge/reply', { status: 'ok', transaction: 't1' });
    await stage.wait(1000);
    expect(commandsOf(stage)[0]!.outcome).toBe('no-answer');
  });

  it('fails with an error if there is no broker', async () => {
    const stage = new MonitorStage();
    stage.linkTakes = false;
    const { outcome, error } = await stage.monitor.command(CHARGE, 'alice');
    expect(outcome).toBe('no-answer');
    expect(error).toMatchInlineSnapshot(`"not connected to the broker; the command was not sent"`);
  });

  it('is refused if too many are pending', async () => {
    const stage = new MonitorStage();
    const all = Array.from({ length: 65 }, () => stage.monitor.command(CHARGE, 'alice'));
    expect((await all[64]!).error).toMatchInlineSnapshot(
      `"too many commands are waiting for a reply; try again in a few seconds"`,
    );
    await stage.monitor.close();
    expect((await all[0]!).error).toMatchInlineSnapshot(
      `"the monitor stopped before the reply arrived"`,
    );
  });
});

describe("an operator's release of a pad", () => {
  const release = (pad: string) =>
    ({ verb: 'release', member: pad, reason: 'r2 is dead' }) as const;

  it('is sent to the pad if it has a controller, and appears in the timeline', async () => {
    const stage = new MonitorStage();
    void stage.monitor.command(release('p1'), 'alice');
    const [sent] = stage.publishedOn('roost/orchard/pads/p1/cmd/release');
    expect(JSON.parse(sent!.text)).toEqual({
      ...{ transaction: 't1', by: 'alice', reason: 'r2 is dead' },
    });
    stage.history.flush();
    expect(stage.monitor.queries!.timeline(ALL, 'east').marks).toEqual([
      {
        ...{ atMs: START_MS, what: 'command', from: 'p1', pad: 'p1', epoch: null },
        text: expect.stringMatching(/alice.*release p1.*r2 is dead/),
      },
    ]);
  });

  it('is sent to the leader if robots guard the pad', async () => {
    const stage = new MonitorStage();
    const nobody = await stage.monitor.command(release('p2'), 'alice');
    expect(nobody.error).toMatchInlineSnapshot(
      `"the zone of p2 has no leader; try again when one has been elected"`,
    );
    expect(commandsOf(stage)[0]).toMatchObject({ by: 'alice', outcome: 'refused' });
    stage.hear('robots/r2/availability', 'online');
    stage.state('r2', { phase: 'working', leader: 'r2', epoch: 4, standing: 'member', boot: 1 });
    await stage.wait(500);
    const answer = stage.monitor.command(release('p2'), 'alice');
    const [sent] = stage.publishedOn('roost/orchard/robots/r2/cmd/release');
    const { transaction, ...published } = JSON.parse(sent!.text);
    expect(published).toEqual({ by: 'alice', reason: 'r2 is dead', pad: 'p2' });
    stage.hear('robots/r2/cmd/release/reply', { status: 'ok', transaction });
    expect((await answer).ok).toBe(true);
  });
});

describe('an acknowledgment of an offline member', () => {
  const looked = (member: string) => ({ verb: 'looked', member, reason: null }) as const;

  it("is published as a retained message, and clears the member's alarm", async () => {
    const stage = new MonitorStage();
    stage.link.onUp();
    stage.hear('robots/r1/availability', 'online');
    stage.hear('robots/r1/availability', 'offline');
    await stage.wait(3000);
    const alarms = () => stage.monitor.view().alarms.map(({ id }) => id);
    expect(alarms()).toEqual(['member-silent:r1']);
    expect(await stage.monitor.command(looked('r1'), 'alice')).toMatchObject({ outcome: 'ok' });
    const [published] = stage.publishedOn('roost/orchard/hub/looked/r1');
    expect(published).toMatchObject({ retain: true });
    expect(JSON.parse(published!.text)).toEqual({ atMs: stage.nowMs, by: 'alice' });
    stage.hear('hub/looked/r1', published!.text);
    await stage.wait(1000);
    expect(alarms()).toEqual([]);
    expect(stage.monitor.view().robots.r1?.looked).toBe(true);
    expect(commandsOf(stage)[0]).toMatchObject({ verb: 'looked', by: 'alice', outcome: 'ok' });
  });

  it('is refused for an online or unknown member, and fails without a broker', async () => {
    const stage = new MonitorStage();
    stage.hear('robots/r1/availability', 'online');
    const { outcome, error } = await stage.monitor.command(looked('r1'), 'bob');
    expect(outcome).toBe('refused');
    expect(error).toMatchInlineSnapshot(`"r1 is online, so there is nothing to acknowledge"`);
    expect(await stage.monitor.command(looked('constructor'), 'bob')).toMatchObject({ ok: false });
    stage.linkTakes = false;
    expect(await stage.monitor.command(looked('r2'), 'bob')).toMatchObject({
      outcome: 'no-answer',
    });
  });
});
