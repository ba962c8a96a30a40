/** The text of a report: verdict and outcomes at the top, and the cards above the diagram. */

import type { Span } from '../../monitor/viewer/span.ts';
import { spanText } from '../../monitor/viewer/times.ts';
import { formatCount, formatSeconds, formatValue, plural } from '../../src/common/format.ts';
import {
  describeCauses,
  describeExceptions,
  formatShare,
  outcomeWarning,
} from '../campaign/outcomes.ts';
import type { BuiltReport } from './build-model.ts';
import { escapeHtml, sentence } from './document.ts';
import { explainGuarantee } from './guarantees.ts';
import type { DiagramInput, ReportInput } from './input.ts';
import { lastBefore, type StoryLine } from './story.ts';

const STORY_LINES = 9;

function secondsOf(ms: number): string {
  return formatSeconds(ms, 3);
}

export function headHtml(input: ReportInput): string {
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

export function protocolHtml(input: ReportInput, built: BuiltReport): string {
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

export function verdictOf({ failure, outcomes, fleet }: ReportInput): [look: string, text: string] {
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

export function failureHtml({ promise, atMs, what }: NonNullable<ReportInput['failure']>): string {
  const { name, meaning, look } = explainGuarantee(promise);
  return `<p class="broke"><strong>At ${secondsOf(atMs)}:</strong> <span>${escapeHtml(what)}</span></p>
<dl class="meaning">
<div><dt>${escapeHtml(promise === 'crash' ? 'What this means' : `${promise}: ${name}`)}</dt><dd>${escapeHtml(meaning)}</dd></div>
<div><dt>Where to look</dt><dd>${escapeHtml(look)}</dd></div>
</dl>`;
}

export function keptHtml({ kept: { frames, events }, offsetMs }: DiagramInput): string {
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

export function storyTextHtml({ who, text, times, others }: StoryLine): string {
  const name = who === '' ? '' : `<b>${escapeHtml(who)}</b> `;
  const more = others.length === 0 ? '' : ` (also ${escapeHtml(others.join(', '))})`;
  return `${name}${escapeHtml(text)}${times > 1 ? ` (${times} times)` : ''}${more}`;
}

/** A time as a button that jumps to its transcript line, or as plain text if there is none. */
export function timeButton(atMs: number, line: number): string {
  const text = secondsOf(atMs);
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
