/** Renders the HTML report of a simulated run: the outcome for the fleet, then the protocol. */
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
import {
  failureHtml,
  headHtml,
  keptHtml,
  protocolHtml,
  storyTextHtml,
  timeButton,
  verdictOf,
} from './head.ts';
import type { DiagramInput, ReportInput } from './input.ts';
import { pageScript } from './script.ts';
import { mainEvents } from './story.ts';

export type { ReportInput } from './input.ts';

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
