/** Renders the HTML report of a simulated run: the outcome for the fleet, then the protocol. */

import type { Span } from '../../monitor/viewer/span.ts';
import { spanText } from '../../monitor/viewer/times.ts';
import { formatCount, formatSeconds, formatValue, plural } from '../../src/common/format.ts';
import {
  describeCauses,
  describeExceptions,
  formatShare,
  outcomeWarning,
} from '../campaign/outcomes.ts';
import { type BuiltReport, buildModel } from './build-model.ts';
import {
  documentOf,
  embeddedJson,
  escapeHtml,
  pageFile,
  sentence,
  viewerFile,
} from './document.ts';
import { adviceHtml, assumptionsHtml, capacityHtml, logsHtml, zonesHtml } from './fleet.ts';
import { explainGuarantee } from './guarantees.ts';
import type { DiagramInput, ReportInput } from './input.ts';
import { pageScript } from './script.ts';
import { lastBefore, mainEvents, type StoryLine } from './transcript.ts';

/**
 * @param input The records in order of time.
 * @returns The whole document.
 */
export function renderReport(input: ReportInput): string {
  const built = buildModel(input);
  const { leftOut } = built.transcript;
  const body = `${headHtml(input)}
<main>
<div class="overview">
${capacityHtml(input.fleet)}
${adviceHtml(input.fleet)}
${zonesHtml(input.fleet)}${logsHtml(input.fleet)}
${assumptionsHtml(input.fleet)}
</div>
${protocolHtml(input, built)}
<noscript><p class="note">The diagram and the transcript require JavaScript, which is disabled. The table below lists the main events.</p></noscript>
<div id="board"></div>
${tableHtml(built)}
</main>
<footer><p>Times are in simulated seconds since the start of the run.${
    leftOut === 0
      ? ''
      : ` ${leftOut} trace records that are used only by roost replay are not shown.`
  }</p></footer>`;
  return pageOf(`${verdictOf(input)[1]}: ${input.title}`, body, built);
}

/** The page of `roost view`: only the diagram and its transcript. */
export function renderTrace(input: DiagramInput, title: string, notes: readonly string[]): string {
  const body = `<header>
<p class="eyebrow">Roost trace</p>
<h1><span class="title">${escapeHtml(title)}</span></h1>
${input.failure ? failureHtml(input.failure) : ''}
</header>
<main>
${notes.map((note) => `<p class="note">${escapeHtml(sentence(note))}</p>`).join('\n')}
${keptHtml(input)}
<noscript><p class="note">The diagram and the transcript require JavaScript, which is disabled.</p></noscript>
<div id="board"></div>
</main>
<footer><p>Times are ${input.offsetMs === undefined ? 'in simulated seconds since the start of the run' : "local times, as each member's clock gave them"}.</p></footer>`;
  return pageOf(title, body, buildModel(input));
}

function pageOf(title: string, content: string, { model }: BuiltReport): string {
  const body = `<a class="skip" href="#lines">Skip to the transcript</a>
${content}
<script type="application/json" id="model">${embeddedJson(model)}</script>`;
  return documentOf({
    title,
    style: [pageFile('fleet.css'), viewerFile('viewer.css'), viewerFile('transcript.css')].join(
      '\n',
    ),
    script: pageScript(),
    body,
  });
}

/** The transcript has the events beyond this limit. */
const TABLE_ROWS = 400;

/** The main events as a table: an accessible alternative to the diagram. */
function tableHtml({ transcript, participants }: BuiltReport): string {
  const { lines, leftOut } = mainEvents(transcript, participants.members, TABLE_ROWS);
  const rows = lines.map(
    (story) =>
      `<tr><td>${timeButton(story.atMs, story.line)}</td><td>${storyTextHtml(story)}</td></tr>`,
  );
  const cut =
    leftOut === 0
      ? ''
      : `<p>The table shows the last ${lines.length} of ${lines.length + leftOut} events. The transcript has all of them.</p>`;
  return `<details class="table"><summary>Table of main events (${lines.length})</summary>
${cut}<table><caption>Faults, starts and stops, elections, new tokens, admissions and departures</caption>
<thead><tr><th scope="col">Time</th><th scope="col">Event</th></tr></thead>
<tbody>${rows.join('\n')}</tbody></table></details>`;
}

const STORY_LINES = 9;

function headHtml(input: ReportInput): string {
  const { title, failure, notChecked } = input;
  const [look, verdict] = verdictOf(input);
  const warning = outcomeWarning(input.outcomes);
  const caveats = notChecked.map(
    ({ promise, why }) =>
      `<p class="note"><strong>Not checked:</strong> ${escapeHtml(`${promise}, because ${why}`)}.</p>`,
  );
  return `<header>
<p class="eyebrow">Roost simulation report</p>
<h1><span class="verdict ${look}">${escapeHtml(verdict)}</span> <span class="title">${escapeHtml(title)}</span></h1>
${outcomesHtml(input)}
${failure ? failureHtml(failure) : exceptionsHtml(input)}
${warning === null ? '' : `<p>${escapeHtml(sentence(warning))}</p>`}
${caveats.join('')}
</header>`;
}

function protocolHtml(input: ReportInput, built: BuiltReport): string {
  const { failure, kept, excerpt } = input;
  return `<h2 class="protocol">Protocol details</h2>
${excerpt === null ? '' : `<p class="aside">${escapeHtml(excerpt)}</p>`}
${keptHtml(input)}
<div class="cards">
<section class="card" aria-labelledby="repeat">
<h2 id="repeat">Repeat this run</h2>
<div class="command"><code id="command">${escapeHtml(input.command)}</code>
<button type="button" data-copy="command">Copy</button></div>
${figuresHtml(input)}
</section>
${failure ? storyHtml(built, failure.atMs) : ''}
${faultsHtml(built, kept.events !== null || excerpt !== null)}
</div>`;
}

function verdictOf({ failure, outcomes, fleet }: ReportInput): [look: string, text: string] {
  if (failure)
    return [
      'broken',
      failure.promise === 'crash' ? 'Internal error' : `Violation: ${failure.promise}`,
    ];
  if (outcomeWarning(outcomes) !== null || fleet.problems.length > 0)
    return ['poor', 'Poor outcome'];
  // The robots of a scenario may overload their pads on purpose.
  if (fleet.assumptions.length > 0 && fleet.capacity.some(({ isEnough }) => !isEnough))
    return ['poor', 'Too few pads'];
  if (describeExceptions(outcomes).length > 0) return ['poor', 'Exceptions applied'];
  return ['kept', 'All guarantees held'];
}

function exceptionsHtml({ outcomes }: ReportInput): string {
  const items = describeExceptions(outcomes).map(
    ([text, count]) => `<li><b>${plural(count, 'time')}</b> ${escapeHtml(text)}</li>`,
  );
  return items.length === 0
    ? '<p>No protocol guarantee was violated in this run.</p>'
    : `<p>The guarantees held only with these exceptions:</p><ul>${items.join('')}</ul>`;
}

function outcomesHtml({ outcomes: figures, workShare, fleet }: ReportInput): string {
  const { dockings, chargesCompleted, chargesInterrupted, ranEmpty, sentToOccupiedPad } =
    figures.outcomes;
  const tile = (label: string, value: number | string, isPoor = false): string =>
    `<div${isPoor ? ' class="poor"' : ''}><dt>${label}</dt><dd>${formatValue(value)}</dd></div>`;
  const tiles = [
    workShare === null ? '' : tile('Time at work', formatShare(workShare)),
    ...fleet.figures.map(([label, value]) => tile(label[0]!.toUpperCase() + label.slice(1), value)),
    tile('Dockings', dockings),
    tile('Charges completed', chargesCompleted, chargesCompleted === 0),
    tile('Charges interrupted', chargesInterrupted, chargesInterrupted > 0),
    tile('Empty batteries', ranEmpty, ranEmpty > 0),
    sentToOccupiedPad ? tile('Sent to an occupied pad', sentToOccupiedPad, true) : '',
  ];
  const causes = describeCauses(figures).map(
    ([cause, count]) => `<li><b>${formatCount(count)}</b> interrupted: ${escapeHtml(cause)}</li>`,
  );
  return `<section class="outcomes" aria-label="Outcomes">
<dl>${tiles.join('')}</dl>
${causes.length === 0 ? '' : `<ul>${causes.join('')}</ul>`}
</section>`;
}

function failureHtml({ promise, atMs, what }: NonNullable<ReportInput['failure']>): string {
  const { name, meaning, look } = explainGuarantee(promise);
  return `<p class="broke"><strong>At ${formatSeconds(atMs, 3)}:</strong> <span>${escapeHtml(what)}</span></p>
<dl class="meaning">
<div><dt>${escapeHtml(promise === 'crash' ? 'What this means' : `${promise}: ${name}`)}</dt><dd>${escapeHtml(meaning)}</dd></div>
<div><dt>Where to look</dt><dd>${escapeHtml(look)}</dd></div>
</dl>`;
}

function keptHtml({ kept: { frames, events }, offsetMs }: DiagramInput): string {
  if (frames === null) return '';
  const range = (span: Span): string => spanText(span, offsetMs ?? null);
  const rest =
    events === null
      ? 'All other events are included.'
      : `It has the other events from ${range(events)}. Anything that began earlier may be missing.`;
  return `<p class="note"><strong>Partial trace:</strong> to stay small, this page has only the frames from ${range(frames)}. ${rest} For another part of the run, use <code>roost view TRACE --at TIME</code>.</p>`;
}

function figuresHtml({ commit, robots, pads, records, summary, scenario }: ReportInput): string {
  const figures: [string, string | number][] = [
    ['Commit', commit ?? 'unknown'],
    ['Members', `${plural(robots.length, 'robot')}, ${plural(pads.length, 'pad')}`],
    ['Trace records', records.length],
    ...Object.entries(summary),
  ];
  const rows = figures.map(
    ([name, value]) =>
      `<div><dt>${escapeHtml(name)}</dt><dd>${escapeHtml(formatValue(value))}</dd></div>`,
  );
  const list = `<dl class="figures">${rows.join('')}</dl>`;
  if (scenario === null) return list;
  return `${list}
<details><summary>Scenario</summary>
<pre id="scenario" tabindex="0">${escapeHtml(scenario)}</pre>
<button type="button" data-copy="scenario">Copy scenario</button></details>`;
}

function storyHtml({ transcript, participants }: BuiltReport, atMs: number): string {
  const lines = lastBefore(transcript, participants.members, atMs, STORY_LINES);
  return `<section class="card" aria-labelledby="story">
<h2 id="story">Events before the failure</h2>
<ol class="story">${lines.map(storyLineHtml).join('')}</ol>
</section>`;
}

function storyLineHtml(story: StoryLine): string {
  return `<li>${timeButton(story.atMs, story.line)} <span>${storyTextHtml(story)}</span></li>`;
}

function storyTextHtml({ who, text, times, others }: StoryLine): string {
  const name = who === '' ? '' : `<b>${escapeHtml(who)}</b> `;
  const more = others.length === 0 ? '' : ` (also ${escapeHtml(others.join(', '))})`;
  return `${name}${escapeHtml(text)}${times > 1 ? ` (${times} times)` : ''}${more}`;
}

/** A time as a button that jumps to its transcript line, or as plain text if there is none. */
function timeButton(atMs: number, line: number): string {
  const text = formatSeconds(atMs, 3);
  if (line < 0) return text;
  return `<button type="button" class="time" data-line="${line}">${text}</button>`;
}

function faultsHtml({ spans, transcript }: BuiltReport, isCut: boolean): string {
  const { faults } = spans;
  const rows = faults.map(({ fromMs, what, record }) => {
    const line = transcript.lineOf[record] ?? -1;
    return `<li>${timeButton(fromMs, line)} <span>${escapeHtml(what)}</span></li>`;
  });
  const list =
    faults.length === 0
      ? `<p>${isCut ? 'None in the part of the run that is shown.' : 'None.'}</p>`
      : `<ol class="story long" tabindex="0" aria-labelledby="done">${rows.join('')}</ol>`;
  return `<section class="card" aria-labelledby="done">
<h2 id="done">Injected faults (${faults.length})</h2>
${list}
</section>`;
}
