/** Real members on a real three-node NATS cluster: the radio uses all nodes, telemetry one at a time. */

import { readFileSync, writeFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { type Command, describeCommand } from '../../../firmware/telemetry/command.ts';
import type { MemberView, SwarmView } from '../../../monitor/view/view.ts';
import { EXIT } from '../../../tools/cli/errors.ts';
import { type Outcome, roost } from '../../bin/run-roost.ts';
import { type NatsNode, startNatsCluster } from '../../support/nats-cluster.ts';
import { startMonitor } from './monitored.ts';
import { logMessages } from './stable-text.ts';
import { PATIENT, type Swarm, withSwarm } from './swarm.ts';

/** A pause of the radio as long as a JetStream election would end a lease. */
const TIMING = PATIENT.replace('}', ', dockedLeaseMs: 6000 }');

function useCluster(swarm: Swarm, nodes: readonly NatsNode[]): void {
  const radio = JSON.stringify(nodes.map(({ url }) => ({ mqtt: url })));
  const telemetry = JSON.stringify({ mqtt: nodes.map(({ url }) => url) });
  const text = readFileSync(swarm.file, 'utf8');
  writeFileSync(
    swarm.file,
    text.replace(/^radio: .*$/m, `radio: ${radio}\ntelemetry: ${telemetry}`),
  );
}

function membersOf({ robots, pads }: SwarmView): MemberView[] {
  return [...Object.values(robots), ...Object.values(pads)];
}

/** Whether each member has reported since `sinceMs` that its link to the node is up, or down. */
function showsLink(view: SwarmView, { url }: NatsNode, isUp: boolean, sinceMs: number): boolean {
  const isShown = ({ online, heardAtMs, links = [] }: MemberView) =>
    online === true &&
    (heardAtMs ?? 0) > sinceMs &&
    links.some(({ name, up }) => name === url && up === isUp);
  return view.broker.up && membersOf(view).every(isShown);
}

test('charging continues and monitoring recovers when any one NATS node is killed', async () => {
  const { nodes, dispose } = await startNatsCluster();
  onTestFinished(dispose);
  const options = { name: 'nats', robots: 3, tireless: ['r3'], chargeMs: 900, timing: TIMING };
  await withSwarm(options, async (swarm) => {
    useCluster(swarm, nodes);
    swarm.startAll();
    const monitor = await startMonitor(swarm);
    const view = async () => (await (await fetch(`${monitor}/api/state`)).json()) as SwarmView;
    const monitorShows = (node: NatsNode, isUp: boolean) => {
      const sinceMs = Date.now();
      const what = `the monitor shows that ${node.name} is ${isUp ? 'up' : 'down'}`;
      return swarm.until(what, async () => showsLink(await view(), node, isUp, sinceMs));
    };
    /** How many `hold` commands were sent without a reply. Each may or may not have arrived. */
    let unansweredHolds = 0;
    const command = async (...args: string[]) => {
      let outcome!: Outcome;
      // During an election NATS accepts no new session, and may stall the existing ones.
      await swarm.until(`roost ${args[0]} reaches the swarm`, async () => {
        outcome = await roost([...args, '-c', swarm.file]);
        if (outcome.code === EXIT.timeout && args[0] === 'hold') unansweredHolds += 1;
        return outcome.code !== EXIT.unreachable && outcome.code !== EXIT.timeout;
      });
      expect(outcome.code, outcome.stderr).toBe(0);
      return outcome.stdout;
    };
    const leader = async () => {
      const name = await nodes[0]!.leaderName();
      return nodes.find((node) => node.name === name);
    };

    for (const node of nodes) await monitorShows(node, true);
    let dead: NatsNode | undefined;
    let hasKilledLeader = false;
    let rounds = 0;
    // One of the three rounds kills the JetStream leader, unless load has moved the leadership.
    for (; rounds < nodes.length || !hasKilledLeader; rounds += 1) {
      await dead?.start();
      await swarm.someoneInside();
      const leading = await leader();
      dead = nodes[rounds] ?? leading ?? nodes[0]!;
      hasKilledLeader ||= dead === leading;
      await dead.kill();
      await Promise.all([swarm.entries(1), monitorShows(dead, false)]);
      await command('hold', 'r3');
      await swarm.until('r3 is on hold', async () => (await view()).robots.r3!.held);
      await command('resume', 'r3');
    }

    const parts = [dead!.url, ...swarm.members];
    const warns = ({ alarms }: SwarmView) =>
      alarms.some(
        ({ code, text }) => code === 'link-down' && parts.every((part) => text.includes(part)),
      );
    await swarm.until('the monitor warns', async () => warns(await view()));
    // A command sees retained messages, which the cluster stores a moment after delivering them.
    await swarm.until('top warns', async () => warns(JSON.parse(await command('top', '--json'))));
    for (const { id, health } of membersOf(await view()))
      expect(health.dropped, id).not.toHaveProperty('replayed');
    // No command is executed twice.
    const hold = describeCommand(
      { verb: 'hold', pad: null, by: null, reason: null } as Command,
      null,
    );
    const holds = logMessages(swarm.process('r3').log()).filter((text) =>
      text.includes(hold),
    ).length;
    expect(holds).toBeGreaterThanOrEqual(rounds);
    expect(holds).toBeLessThanOrEqual(rounds + unansweredHolds);

    expect(JSON.parse(await command('shutdown', '--json'))).toMatchObject({ absent: [], left: {} });
    // An attempt that times out may have cleared some topics, so the listings decide.
    const isRetained = async () =>
      (await command('clean', '--all', '--dry-run')).includes('roost/processes/robots/r1/state');
    await swarm.until('clean lists the state of r1', isRetained);
    // With a node down, NATS may still retain `online` for members that have exited.
    await Promise.all(swarm.members.map((id) => swarm.process(id).ended));
    await command('clean', '--all', '--force');
    expect(await isRetained()).toBe(false);
    expect(swarm.lines().filter(({ reason }) => reason === 'lease-over')).toEqual([]);
    expect(swarm.judge({ expectedAlarms: ['no-majority'] })).toEqual([]);
  });
});
