/** The part of a report that a fleet's owner reads: problems, advice, batteries, pads and waits. */

import { formatCount, formatDuration, formatPercent, plural } from '../../src/common/format.ts';
import type { BatteryLog } from '../battery-log/log.ts';
import type { RobotHistory, ZoneHistory } from '../history/history.ts';
import { Charts, logChart } from './charts.ts';
import { escapeHtml, sentence } from './document.ts';
import type { FleetInput } from './input.ts';
import { key, legend } from './plot.ts';

/** Up to this many robots get a full-width chart each. */
const MAX_ROWS = 6;
/** A larger zone shows this many robots, and folds the others away. */
const SHOWN_ROBOTS = 8;
const MAX_ZONES = 4;
/** A shorter wait would be shown as 0 s. */
const MIN_WAIT_MS = 50;

export function capacityHtml({ capacity, notes }: FleetInput): string {
  const zones = capacity.map(
    ({ verdict, reasons }) =>
      `<p><b>${escapeHtml(sentence(verdict))}</b> ${escapeHtml(reasons.map(sentence).join(' '))}</p>`,
  );
  return `<section class="card" aria-labelledby="capacity">
<h2 id="capacity">Number of pads</h2>
${zones.join('\n')}
</section>
${notes.map((note) => `<p class="note">${escapeHtml(sentence(note))}</p>`).join('\n')}`;
}

export function adviceHtml({ problems, advice, adviceNote }: FleetInput): string {
  if (problems.length === 0) return '';
  const items = advice.map(
    (
      { change, effect, command },
      index,
    ) => `<li><p><b>${escapeHtml(sentence(change))}</b> ${escapeHtml(sentence(effect))}</p>
<div class="command"><code id="advice-${index}">${escapeHtml(command)}</code>
<button type="button" data-copy="advice-${index}">Copy</button></div></li>`,
  );
  return `<section class="card advice" aria-labelledby="advice">
<h2 id="advice">Recommended changes</h2>
<p class="problems">${escapeHtml(problems.map(sentence).join(' '))}</p>
${items.length === 0 ? '' : `<ol>${items.join('')}</ol>`}
<p class="aside">${escapeHtml(sentence(adviceNote))}</p>
</section>`;
}

export function assumptionsHtml({ assumptions }: FleetInput): string {
  if (assumptions.length === 0) return '';
  const items = assumptions.map(
    (text) =>
      `<li>${escapeHtml(sentence(text)).replace(/(?<=[( ])--[a-z-]+(?: [a-z]+(?=\)))?/g, '<code>$&</code>')}</li>`,
  );
  return `<section class="card assumptions" aria-labelledby="assumptions">
<h2 id="assumptions">Assumptions</h2>
<ul>${items.join('')}</ul>
</section>`;
}

export function logsHtml({ logs = [] }: FleetInput): string {
  return logs.map(logHtml).join('');
}

function logHtml(log: BatteryLog): string {
  const { file, pack, readings, found, assumed } = log.summary;
  const list = (texts: readonly string[]): string =>
    `<ul class="aside">${texts.map((text) => `<li>${escapeHtml(sentence(text))}</li>`).join('')}</ul>`;
  return `<section class="card fleet battery-log">
<h2>Battery log (${pack ? 'V' : '%'})</h2>
${legend([key('charging', 'charge'), key('window', 'discharge'), key('reserved', 'used in the simulation')])}
${row(file, [`${formatCount(readings)} readings`], (label) => `<div>${logChart(log, label)}</div>`)}
<h2>Found in the log</h2>${list(found)}
<h2>Assumed for the log</h2>${list(assumed)}
</section>`;
}

export function zonesHtml(fleet: FleetInput): string {
  const zones = fleet.zones.filter(({ robots, endMs }) => robots.length > 0 && endMs > 0);
  const shown = zones.length <= MAX_ZONES ? zones : zones.toSorted(byLowest).slice(0, MAX_ZONES);
  const note =
    shown.length === zones.length
      ? ''
      : `<p class="note">Of ${formatCount(zones.length)} zones, the charts show the ${shown.length} with the lowest battery levels.</p>`;
  return note + shown.map((zone) => zoneHtml(zone, fleet)).join('\n');
}

function byLowest(one: ZoneHistory, other: ZoneHistory): number {
  const lowest = ({ robots }: ZoneHistory) => Math.min(...robots.map((r) => r.lowestBattery));
  return lowest(one) - lowest(other);
}

function zoneHtml(history: ZoneHistory, fleet: FleetInput): string {
  const { zone, robots } = history;
  const charts = new Charts(history, fleet.startMinute);
  const suffix = fleet.zones.length === 1 ? '' : escapeHtml(` in zone ${zone}`);
  const isLarge = robots.length > MAX_ROWS;
  const batteries = isLarge
    ? [row(`All ${robots.length} robots`, fleetFacts(history), (label) => charts.batteries(label))]
    : robots.map((robot) =>
        row(robot.id, robotFacts(robot, history), (label) => charts.battery(robot, label)),
      );
  const pads = history.pads.map((pad) => {
    const { busyShare = 0 } =
      fleet.pads.find((one) => one.zone === zone && one.id === pad.id) ?? {};
    const facts = [`busy ${formatPercent(busyShare)}`];
    return row(pad.id, facts, (label) => charts.pad(pad, label), 'lane-row');
  });
  const axis = `<div class="row"><div></div>${charts.axis()}</div>`;
  const waits = robots.some(({ longestStopMs }) => longestStopMs >= MIN_WAIT_MS)
    ? row('Robots waiting', waitFacts(history), (label) => charts.queue(label)) + axis
    : '<p>No robot had to stop and wait for a pad.</p>';
  return `<section class="card fleet">
<h2>Battery levels${suffix} (%)</h2>
${batteryLegend(history, !isLarge)}
${batteries.join('\n')}${axis}
<h2>Pad occupancy${suffix}</h2>
${legend([key('docked', 'robot docked'), key('reserved', 'robot driving to or from the pad')])}
${pads.join('\n')}${axis}
<h2>Waiting for a pad${suffix}</h2>
${waits}
${isLarge ? robotGrid(history, charts, suffix) : ''}
</section>`;
}

function row(
  name: string,
  facts: readonly string[],
  chart: (label: string) => string,
  kind = '',
): string {
  return `<div class="row ${kind}">${caption(name, facts)}${chart(`${name}: ${facts.join(', ')}`)}</div>`;
}

function caption(name: string, facts: readonly string[]): string {
  const spans = facts.map((fact) => `<span>${escapeHtml(fact)}</span>`);
  return `<p class="caption"><b>${escapeHtml(name)}</b> ${spans.join(' ')}</p>`;
}

function robotGrid(history: ZoneHistory, charts: Charts, suffix: string): string {
  const cells = history.robots
    .toSorted((a, b) => a.lowestBattery - b.lowestBattery || b.stoppedMs - a.stoppedMs)
    .map((robot) => {
      const facts = robotFacts(robot, history);
      const chart = charts.battery(robot, `Battery of ${robot.id}`);
      return `<div>${caption(robot.id, facts)}${chart}${charts.axis(true)}</div>`;
    });
  const grid = (part: readonly string[]) => `<div class="robots">${part.join('\n')}</div>`;
  const others = cells.slice(SHOWN_ROBOTS);
  return `<h2>Robots${suffix}, lowest battery first</h2>
${batteryLegend(history, true)}
${grid(cells.slice(0, SHOWN_ROBOTS))}
${others.length === 0 ? '' : `<details><summary>${plural(others.length, 'more robot')}</summary>${grid(others)}</details>`}`;
}

function robotFacts(robot: RobotHistory, { endMs }: ZoneHistory): string[] {
  const { workedMs, lowestBattery, dockings, chargesInterrupted, longestStopMs } = robot;
  return [
    `at work ${formatPercent(workedMs / endMs)}`,
    `lowest battery ${lowestBattery} %`,
    plural(dockings, 'docking'),
    ...(chargesInterrupted === 0 ? [] : [`${formatCount(chargesInterrupted)} interrupted`]),
    waitText(longestStopMs),
  ];
}

function fleetFacts({ robots }: ZoneHistory): string[] {
  const lowest = robots.reduce((a, b) => (b.lowestBattery < a.lowestBattery ? b : a));
  return [`lowest battery ${lowest.lowestBattery} % (${lowest.id})`];
}

function waitFacts({ robots, endMs }: ZoneHistory): string[] {
  const mean = robots.reduce((sum, { stoppedMs }) => sum + stoppedMs, 0) / endMs;
  const longestMs = Math.max(...robots.map(({ longestStopMs }) => longestStopMs));
  return [`${mean.toFixed(1)} on average`, waitText(longestMs)];
}

function waitText(longestMs: number): string {
  return longestMs < MIN_WAIT_MS ? 'no waiting' : `longest stop ${formatDuration(longestMs)}`;
}

function batteryLegend({ robots, windows }: ZoneHistory, hasBands: boolean): string {
  const some = (test: (robot: RobotHistory) => boolean, html: string) =>
    robots.some(test) ? [html] : [];
  const isShared = new Set(robots.map((robot) => JSON.stringify(robot.levels))).size === 1;
  const levels = (['chargeTo', 'topUpBelow', 'requestBelow', 'criticalBelow'] as const).flatMap(
    (name) => {
      const text = isShared ? `${name} ${robots[0]!.levels[name]}` : name;
      return some((robot) => robot.levels[name] !== null, key(`line ${name}`, text));
    },
  );
  return legend([
    ...(hasBands || isShared ? levels : []),
    ...(hasBands ? [key('charging', 'docked'), key('waiting', 'stopped, waiting for a pad')] : []),
    ...(windows.length === 0 ? [] : [key('window', 'schedule window')]),
    ...some((robot) => robot.chargesInterrupted > 0, key('interrupted', 'charge interrupted')),
    ...some((robot) => robot.emptyAtMs.length > 0, key('empty', 'battery empty')),
  ]);
}
