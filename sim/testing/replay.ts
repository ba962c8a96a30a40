/** The report of `roost test`: one HTML file that replays the room. */

import { formatDuration, plural } from '../../src/common/format.ts';
import { cornersOf, type Rectangle } from '../floor/geometry.ts';
import { type Layout, layOut } from '../floor/layout.ts';
import { documentOf, embeddedJson, escapeHtml } from '../report/document.ts';
import type { SeedResult } from './run-seed.ts';
import type { Setup } from './setup.ts';

const STYLE = `body { max-width: 1200px; }
h2 { margin: 16px 0 4px; font-size: 16px; }
li { list-style: none; margin: 3px 0; overflow-wrap: anywhere; white-space: pre-wrap; }
main { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 420px), 1fr)); gap: 0 24px; margin-top: 12px; }
svg { width: 100%; max-height: 70vh; }
.controls { display: flex; gap: 8px; align-items: center; }
.controls input { flex: 1; min-width: 0; }
.events { max-height: 50vh; overflow-y: auto; }
td, th { padding-right: 20px; text-align: left; }
.room { fill: var(--panel); stroke: var(--ink); stroke-width: 0.02; }
.lane { fill: var(--note-ground); }
.solid { fill: var(--down); }
.tape { stroke: var(--ink); stroke-width: 0.05; stroke-linecap: round; opacity: 0.3; }
.robot { fill: var(--frozen); }
.robot.charge { fill: var(--well); }
.robot.wait { fill: var(--waiting); }
.robot.off, .robot.stop { fill: var(--down); }
.robot path { stroke: var(--on-bar); stroke-width: 0.025; }
.blamed circle { stroke: var(--wrong); stroke-width: 0.03; }
svg text { fill: var(--ink); text-anchor: middle; }`;

const SCRIPT = `const { frames, start } = JSON.parse(document.querySelector('#run').textContent);
const [slider, play, speed, clock] = ['input', '#play', 'select', 'output'].map((name) => document.querySelector(name));
const all = (name) => [...document.querySelectorAll(name)];
const TASKS = { work: 'works', wait: 'waits', approach: 'docks', charge: 'charges', leave: 'leaves', stop: 'stands still', off: 'is off' };
let timer = null;
function show(index) {
  slider.value = index;
  const { seconds, robots } = frames[slider.value];
  clock.value = Math.floor(seconds / 60) + ':' + (seconds % 60).toFixed(1).padStart(4, '0');
  for (const [at, [x, y, degrees, battery, task]] of robots.entries()) {
    const [robot, row] = [all('.robot')[at], all('tbody tr')[at]];
    robot.setAttribute('class', 'robot ' + task);
    robot.parentNode.setAttribute('transform', 'translate(' + x + ' ' + -y + ')');
    robot.setAttribute('transform', 'rotate(' + -degrees + ')');
    row.cells[1].textContent = battery + ' %';
    row.cells[2].textContent = TASKS[task];
  }
}
function setPlaying(isPlaying) {
  clearInterval(timer);
  timer = isPlaying ? setInterval(advance, 200 / speed.value) : null;
  play.textContent = isPlaying ? 'Pause' : 'Play';
}
function advance() {
  show(slider.valueAsNumber + 1);
  if (slider.value === slider.max) setPlaying(false);
}
const seek = (seconds) => show(Math.max(0, frames.findLastIndex((frame) => frame.seconds <= seconds)));
slider.oninput = () => show(slider.valueAsNumber);
speed.onchange = () => setPlaying(timer !== null);
play.onclick = () => {
  if (slider.value === slider.max) seek(frames.at(-1).seconds - 20);
  setPlaying(timer === null);
};
for (const button of all('[data-seconds]')) button.onclick = () => seek(Number(button.dataset.seconds));
seek(start);`;

/** `repeat` is the command that gives this run. */
export function renderReplay(
  { robots, pads, description }: Setup,
  result: SeedResult,
  repeat: string,
): string {
  const { failure, frames, seed, charges, mishaps, log } = result;
  const ids = robots.map(({ id }) => id);
  const title =
    failure?.text ?? `${plural(charges, 'charge')} through ${plural(mishaps.length, 'mishap')}`;
  const items = (texts: readonly string[]): string =>
    texts.map((text) => `<li>${escapeHtml(text)}</li>`).join('');
  const events = log
    .filter(({ atSeconds }) => atSeconds >= frames[0]!.seconds)
    .map(({ atSeconds, robot, text }) => {
      const line = robot ? `${robot}: ${escapeHtml(text)}` : `<strong>${escapeHtml(text)}</strong>`;
      return `<li><button data-seconds="${atSeconds}">${formatDuration(1000 * atSeconds)}</button> ${line}</li>`;
    });
  const body = `<header>
<p class="eyebrow">Seed ${seed}, after ${formatDuration(1000 * result.seconds)}: <code>${escapeHtml(repeat)}</code></p>
<h1><span class="verdict ${failure ? 'broken">Failed' : 'kept">Passed'}</span>${escapeHtml(title)}</h1>
<ul>${items(failure?.causes ?? [])}</ul>
</header>
<main>
<section aria-label="Replay">
${roomOf(layOut(ids, pads, description), failure?.robots ?? [])}
<p class="controls"><button id="play">Play</button>
<select aria-label="Speed"><option value="1">1×</option><option value="5">5×</option><option value="20">20×</option></select>
<input type="range" aria-label="Time" max="${frames.length - 1}"><output></output></p>
</section>
<section>
<table><thead><tr><th>Robot</th><th>Battery</th><th>Task</th></tr></thead>
<tbody>${ids.map((id) => `<tr><td>${id}</td><td></td><td></td></tr>`).join('')}</tbody></table>
<h2>Mishaps and the program's output</h2>
<ol class="events">${events.join('') || '<li>None</li>'}</ol>
</section>
</main>
<script type="application/json" id="run">${embeddedJson({ frames, start: failure ? result.seconds : 0 })}</script>`;
  return documentOf({ title: `roost test: ${title}`, style: STYLE, script: SCRIPT, body });
}

/** The y axis of SVG points down. */
function roomOf(
  { room, obstacles, tape, docks, homes, radius }: Layout,
  blamed: readonly string[],
): string {
  const box = (kind: string, rectangle: Rectangle): string =>
    `<polygon class="${kind}" points="${cornersOf(rectangle)
      .map(([x, y]) => `${x},${-y}`)
      .join(' ')}"/>`;
  // Browsers round a font size that is far below one unit.
  const label = (text: string, x: number, y: number): string =>
    `<text transform="translate(${x} ${-y}) scale(${radius / 14})">${text}</text>`;
  const [width, depth] = [room.length + 2 * radius, room.width + 2 * radius];
  const parts = [
    box('room', room),
    ...[...docks].flatMap(([id, { lane, body }]) => [
      box('lane', lane),
      box('solid', body),
      label(id, ...lane.at),
    ]),
    ...tape.map(
      ([from, to]) => `<path class="tape" d="M${from[0]} ${-from[1]}L${to[0]} ${-to[1]}"/>`,
    ),
    ...obstacles.map((obstacle) => box('solid', obstacle)),
    ...[...homes.keys()].map(
      (id) =>
        `<g class="${blamed.includes(id) ? 'blamed' : ''}"><g class="robot"><circle r="${radius}"/><path d="M0 0H${radius}"/></g>${label(id, 0, 1.3 * radius)}</g>`,
    ),
  ];
  const view = [room.at[0] - width / 2, -room.at[1] - depth / 2, width, depth].join(' ');
  return `<svg role="img" aria-label="The room from above" viewBox="${view}">${parts.join('')}</svg>`;
}
