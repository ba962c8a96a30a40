/** Judges the monitor during the `people` faults, which overlap and so have no single first alarm. */
import type { AlarmView } from '../../../monitor/view/view.ts';
import { parseScenario } from '../../../sim/file/read.ts';
import { RobotBody } from '../../../sim/world/body.ts';
import type { Swarm } from '../../../sim/world/swarm.ts';
import { MonitoredRun } from './monitored-run.ts';

const MINUTE_MS = 60_000;
export const SITES = ['pads: 1', 'guard: robots', 'pads: 2'];

/** What is true now, as `FACT SUBJECT`. */
function factsOf({ robots, members, roster, hosts, options, network }: Swarm): Set<string> {
  const facts = new Set<string>();
  for (const robot of robots) {
    const { name, alive, body, disk } = robot;
    const isMember = members.robots.includes(robot);
    const isLow =
      body instanceof RobotBody && body.batteryPercent! <= options.charging.criticalBelow + 1;
    const holds = {
      off: !alive,
      offline:
        !alive ||
        hosts.every((other) => other === robot || !network.reaches(robot.station, other.station)),
      missing: !alive && isMember,
      abandoned: !alive && isMember && body?.onPad != null,
      inert: !alive && body?.onPad != null,
      removed: !isMember,
      low: isLow,
      'bad-disk': disk.hasFailed,
      leads: alive && robot.role?.describe().leader === name,
    };
    for (const [fact, isTrue] of Object.entries(holds)) if (isTrue) facts.add(`${fact} ${name}`);
    if (body?.onPad != null) facts.add(`occupied ${roster.pads[body.onPad]!.id}`);
  }
  for (const { name, alive, role } of hosts) {
    const status = alive ? role?.describe() : undefined;
    for (const { code, pad } of status?.alarms ?? [])
      facts.add(`${code} ${code === 'robot-left-on-pad' ? pad : name}`);
    if (status?.faultCode) facts.add(`${status.faultCode} ${name}`);
    for (const { pad, service = 'open' } of status?.pads ?? [])
      if (service !== 'open') facts.add(`closed ${pad}`);
  }
  const voters = members.robots.filter(({ alive, disk }) => alive && !disk.hasFailed);
  if (voters.length * 2 <= members.robots.length) facts.add('no-majority');
  if (!members.robots.some(({ alive }) => alive)) facts.add('all-off');
  return facts;
}

/** The fact that justifies an alarm. People break no radio, clock or key, so those alarms have none. */
function factFor({ code, member, pad }: AlarmView): string {
  const facts: Record<string, string> = {
    'member-offline': `offline ${member}`,
    'member-stopped': `off ${member}`,
    'member-removed': `removed ${member}`,
    'zone-offline': 'all-off',
    'zone-shut-down': 'all-off',
    'no-majority': 'no-majority',
    'battery-critical': `low ${member}`,
    'disk-failed': `bad-disk ${member}`,
    'pad-blocked': `occupied ${pad}`,
    'pad-out-of-service': `closed ${pad}`,
  };
  return facts[code] ?? `${code} ${member ?? pad}`;
}

/** Returns the monitor's mistakes in three hours. */
export async function judgePeople(seed: number, site: string): Promise<string[]> {
  const settings = [
    `seed: ${seed}\nrobots: 3\n${site}\nfaults: [people]`,
    'radio: wifi\nspeed: 1\nfor: 24h\nbodies: { work: 90m, charge: 10m }',
    'timing: { profile: wifi, beatMs: 1200 }',
  ];
  const run = new MonitoredRun(parseScenario(settings.join('\n'), 'people'));
  const periods = new Map<string, { fromMs: number; toMs: number }>();
  const mistakes = new Map<string, number>();
  const note = (text: string) => mistakes.set(text, mistakes.get(text) ?? run.nowMs);
  const agoMs = (fact: string) => run.nowMs - (periods.get(fact)?.toMs ?? -Infinity);
  const lastedMs = (fact: string) =>
    agoMs(fact) === 0 ? run.nowMs - periods.get(fact)!.fromMs : 0;
  let before = new Set<string>();
  while (run.nowMs < 180 * MINUTE_MS) {
    await run.advance(1);
    const { nowMs, swarm, fold } = run;
    const facts = factsOf(swarm);
    for (const fact of facts)
      periods.set(fact, {
        fromMs: before.has(fact) ? periods.get(fact)!.fromMs : nowMs,
        toMs: nowMs,
      });
    before = facts;

    for (const { event, alarms } of run.notifications.splice(0))
      for (const alarm of alarms) {
        const { code, member, text } = alarm;
        if (event === 'raised' && agoMs(factFor(alarm)) > 2 * MINUTE_MS)
          note(`false ${code}: ${text}`);
        if (event === 'cleared' && code === 'blocking-pad' && facts.has(`inert ${member}`))
          note(`cleared too early: ${text}`);
      }
    const { alarms, zones } = fold.view();
    const { leader } = zones.z1!;
    if (leader !== null && nowMs > MINUTE_MS && agoMs(`leads ${leader}`) > 30_000)
      note(`${leader} does not lead`);
    for (const { name } of swarm.robots) {
      const isShown = alarms.some(
        ({ kind, member }) => kind === 'member-silent' && (member ?? name) === name,
      );
      if (lastedMs(`abandoned ${name}`) > 90_000 && !isShown)
        note(`${name} is off on a pad without an alarm`);
      if (lastedMs(`missing ${name}`) > 12 * MINUTE_MS && run.activeAlarms === 0)
        note(`${name} is off without a notification`);
    }
  }
  return [...mistakes].map(([text, atMs]) => `${atMs / 1000} s: ${text}`);
}
