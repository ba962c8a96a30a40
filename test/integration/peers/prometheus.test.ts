/** Roost's metrics and the Grafana dashboard, as Prometheus's own promtool judges them. */

import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROOST } from '../../bin/run-roost.ts';
import { freePort } from '../../support/free-port.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { killAll, run } from '../processes/run.ts';
import { type Launch, roost, withSwarm } from '../processes/swarm.ts';

const rulesFile = join(scratchFolder(), 'rules.yaml');

/** Returns promtool's remarks, or an empty string if it has none. */
function promtool(args: readonly string[], input = ''): string {
  const { error, status, stdout, stderr } = spawnSync('promtool', args, {
    input,
    encoding: 'utf8',
  });
  if (error) throw new Error(`promtool: ${error.message}; run scripts/provision`);
  return status === 0 ? '' : `exit code ${status}: ${stdout}${stderr}`;
}

test('the metrics of a live monitor, robot and pad pass promtool check metrics', async () => {
  const ports: Record<string, number> = {};
  for (const id of ['monitor', 'r1', 'p1']) ports[id] = await freePort();
  const launch: Launch = (id, args) => roost(id, [...args, '--metrics', `127.0.0.1:${ports[id]}`]);
  const options = { name: 'prometheus', robots: 1, telemetry: true, chargeMs: 900, launch };
  await withSwarm(options, async (swarm) => {
    const monitor = run('monitor', [
      ...[ROOST, 'monitor', '-c', swarm.file, '--http', String(ports.monitor), '--metrics'],
      ...['--history', join(swarm.folder, 'history.sqlite')],
    ]);
    swarm.defer(() => killAll([monitor]));
    swarm.startAll();
    const scrape = (id: string) =>
      fetch(`http://127.0.0.1:${ports[id]}/metrics`).then(
        (response) => response.text(),
        () => '',
      );
    // Histograms have series only after a whole charge.
    await swarm.until('the monitor has seen a charge', async () =>
      /^roost_stay_seconds_count\S* [1-9]/m.test(await scrape('monitor')),
    );
    for (const id of Object.keys(ports)) {
      const text = await scrape(id);
      expect(text, id).toMatch(/^roost_/m);
      expect(promtool(['check', 'metrics'], text), id).toBe('');
    }
  });
  const counterWithoutSuffix = '# HELP roost_x X.\n# TYPE roost_x counter\nroost_x 1\n';
  expect(promtool(['check', 'metrics'], counterWithoutSuffix)).toContain('_total');
});

test('every query of the Grafana dashboard is valid PromQL', () => {
  const file = join(import.meta.dirname, '../../../docs/grafana/roost.json');
  const dashboard: {
    panels: { targets: { expr: string }[] }[];
    templating: { list: { definition: string }[] };
  } = JSON.parse(readFileSync(file, 'utf8'));
  const queries = [
    ...dashboard.panels.flatMap(({ targets }) => targets.map(({ expr }) => expr)),
    // Grafana itself evaluates label_values(SELECTOR, LABEL), and $__rate_interval.
    ...dashboard.templating.list.map(({ definition }) =>
      definition.replace(/^label_values\((.*), \w+\)$/, '$1'),
    ),
  ].map((query) => query.replaceAll('$__rate_interval', '1m'));
  // Without a server, promtool parses queries only as part of a rule file.
  const check = (expressions: readonly string[]) => {
    const rules = expressions.map((expr, index) => ({ record: `query_${index}`, expr }));
    writeFileSync(rulesFile, JSON.stringify({ groups: [{ name: 'dashboard', rules }] }));
    return promtool(['check', 'rules', rulesFile]);
  };
  expect(queries.length).toBeGreaterThan(20);
  expect(check(queries)).toBe('');
  expect(check([...queries, 'rate(roost_frames_total)'])).toContain('parse error');
});
