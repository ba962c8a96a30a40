/** Debian's Prometheus scrapes a swarm as the manual describes, and answers the dashboard's queries. */

import { expect, test } from 'vitest';
import dashboard from '../../../../docs/grafana/roost.json' with { type: 'json' };
import { SERVERS } from '../root.ts';
import { visitsOf } from '../site-charges.ts';
import { EVENTUALLY, fromManual, type Lab, useLabs } from './lab.ts';

interface Sample {
  readonly metric: Readonly<Record<string, string>>;
  readonly value: readonly [number, string];
}

const PORTS = { p1: 9100, r1: 9101, r2: 9102 };
const openLab = useLabs(SERVERS, 'r1', 'r2');

async function query(lab: Lab, expression: string): Promise<Sample[]> {
  const input = expression
    .replaceAll('$swarm', 'orchard')
    .replaceAll('$zone', 'main')
    .replaceAll('$__rate_interval', '15m');
  const request = 'curl -sS --fail-with-body --data-urlencode query@- 127.0.0.1:9090/api/v1/query';
  return JSON.parse(await lab.machine.run(request, { input })).data.result;
}

function expectValue(lab: Lab, expression: string, expected: number): Promise<void> {
  const values = async () => (await query(lab, expression)).map(({ value }) => Number(value[1]));
  return expect.poll(values, { ...EVENTUALLY, message: expression }).toEqual([expected]);
}

/** The queries of panels and variables that give no number with the labels that Grafana shows. */
async function queriesWithoutData(lab: Lab): Promise<string[]> {
  const panels = dashboard.panels.flatMap(({ targets }) =>
    targets.map(({ expr, legendFormat }) => [expr, ...(legendFormat.match(/(?<={{)\w+/g) ?? [])]),
  );
  const variables = dashboard.templating.list.map(({ definition }) =>
    /^label_values\((.*), (\w+)\)$/.exec(definition)!.slice(1),
  );
  const empty: string[] = [];
  for (const [expression, ...labels] of [...panels, ...variables]) {
    const hasData = (await query(lab, expression!)).some(
      ({ metric, value }) =>
        Number.isFinite(Number(value[1])) && labels.every((label) => label in metric),
    );
    if (!hasData) empty.push(expression!);
  }
  return empty;
}

test('Prometheus records the true charges, and has data for every dashboard query', async () => {
  const lab = await openLab();
  const members = Object.values(PORTS).map((port) => `127.0.0.1:${port}`);
  lab.write(
    '/etc/prometheus/prometheus.yml',
    `${fromManual('reference/metrics.md', /^scrape_configs:[^`]+/m)}
  - { job_name: members, scrape_interval: 5s, static_configs: [{ targets: ${JSON.stringify(members)} }] }
`,
  );
  await lab.startMosquitto();
  await lab.start('monitor', fromManual('reference/metrics.md', /roost monitor --metrics[^`]*/));
  const install = `set -e; cp $(find . -name monitor-tls.crt) /etc/prometheus/
    cut -d ' ' -f 2 $(find . -name monitor.tokens) >/etc/prometheus/roost.token`;
  await expect.poll(() => lab.run(install), EVENTUALLY).toBe('');
  await lab.run('systemctl start prometheus');
  await expectValue(lab, 'roost_hub_broker_up', 1);
  for (const id of ['p1', 'r1', 'r2'] as const) await lab.startMember(id, `--metrics ${PORTS[id]}`);
  await expectValue(lab, 'sum(up)', 4);
  await expectValue(lab, 'roost_zone_online_members', 3);

  // A rate needs two samples that differ. The invalid event fills the panel of dropped messages.
  for (let round = 0; round < 2; round++) {
    await lab.run(`mosquitto_pub ${lab.account('r1')} -t roost/orchard/robots/r1/event -m invalid`);
    await lab.expectCharging();
    const visits = visitsOf(lab, 'r1').length + visitsOf(lab, 'r2').length;
    await expectValue(lab, 'roost_entries_total', visits);
    await expectValue(lab, 'roost_stay_seconds_count', visits);
  }
  lab.setCharge('r1', 87);
  await expectValue(lab, 'roost_robot_battery_ratio{robot="r1"}', 0.87);
  await expectValue(lab, 'roost_member_battery_ratio{member="r1"}', 0.87);
  const login = '--oauth2-bearer $(cat /etc/prometheus/roost.token)';
  for (const target of [`${login} hub.local:8080`, ...members]) {
    await lab.run(`curl -fsS -o scraped ${target}/metrics; promtool check metrics <scraped`);
  }

  await lab.run('systemctl kill --signal KILL r2');
  await expectValue(lab, 'roost_alarms_by_code{code="member-offline"}', 1);
  await expect.poll(() => queriesWithoutData(lab), EVENTUALLY).toEqual([]);
});
