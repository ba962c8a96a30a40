/** The file as a whole: it is one document, needs nothing else, and nothing that a trace says can break out. */
import { createHash } from 'node:crypto';
import vm from 'node:vm';
import { describe, expect, test } from 'vitest';
import { buildModel } from '../../../sim/report/build-model.ts';
import { escapeHtml } from '../../../sim/report/document.ts';
import { explainGuarantee } from '../../../sim/report/guarantees.ts';
import { renderReport } from '../../../sim/report/report.ts';
import { brokenInput, TraceWriter } from './sample.ts';

const HOSTILE = `</script><img src=x onerror="alert(1)"><!--<script>'&`;

function modelIn(html: string): unknown {
  const match = /<script type="application\/json" id="model">([^<]*)<\/script>/.exec(html);
  return JSON.parse(match![1]!);
}

const textOf = (html: string): string => html.replaceAll(/(<[^>]*>|\s)+/g, ' ').trim();

function contentOf(html: string, open: string, close: string): string {
  const from = html.indexOf(open) + open.length;
  return html.slice(from, html.indexOf(close, from));
}

describe('a report', () => {
  const html = renderReport(brokenInput());

  test('is one document', () => {
    expect(html.startsWith('<!doctype html>\n<html lang="en">')).toBe(true);
    expect(html.endsWith('</html>\n')).toBe(true);
    for (const tag of ['html', 'head', 'body', 'main', 'header'])
      expect(html.match(new RegExp(`</${tag}>`, 'g')), tag).toHaveLength(1);
  });

  test('has no external references', () => {
    // Names of XML look like addresses.
    expect(html.replaceAll('http://www.w3.org/', '').match(/https?:\/\//)).toBeNull();
    expect(html.match(/\bsrc=|url\(|@import ["']/)).toBeNull();
    expect(html.match(/\bfetch\(|\bimport\(|XMLHttpRequest|WebSocket|^import /m)).toBeNull();
    const links = [...html.matchAll(/\bhref="([^"]*)"/g)].map(([, target]) => target);
    expect(links).toEqual(['#lines']);
  });

  test('allows its own script and style and nothing else', () => {
    const policy = /http-equiv="Content-Security-Policy" content="([^"]*)"/.exec(html)![1]!;
    const hash = (text: string) => `'sha256-${createHash('sha256').update(text).digest('base64')}'`;
    expect(policy).toContain("default-src 'none'");
    expect(policy).toContain(
      `script-src ${hash(contentOf(html, '<script type="module">', '</script>'))};`,
    );
    expect(policy).toContain(`style-src ${hash(contentOf(html, '<style>', '</style>'))};`);
    expect(policy).not.toContain('unsafe');
  });

  test('has no inline handlers or styles', () => {
    const markup = html.replace(/<(script|style)[^>]*>[\s\S]*?<\/\1>/g, '');
    expect(markup.match(/\son[a-z]+=/i)).toBeNull();
    expect(markup.match(/\sstyle=/i)).toBeNull();
  });

  test('has a script that parses', () => {
    const script = contentOf(html, '<script type="module">', '</script>');
    expect(() => new vm.Script(script)).not.toThrow();
  });

  test('embeds the computed model', () => {
    expect(modelIn(html)).toEqual(JSON.parse(JSON.stringify(buildModel(brokenInput()).model)));
  });

  test('describes the violation, its time, and how to reproduce it', () => {
    expect(html).toContain('<title>Violation: S1: 3 robots and 1 pad, seed 7</title>');
    expect(html).toContain(explainGuarantee('S1').meaning);
    expect(html).toContain('<code id="command">roost sim --seed 7 --faults all</code>');
    expect(html).toContain('r2 may be on the pad beside r1');
    expect(html).toContain('abc1234');
    expect(html).toContain('seed: 7\nrobots: 3\n');
    expect(contentOf(html, '<h2 id="done">', '</h2>')).toMatchInlineSnapshot(
      `"Injected faults (2)"`,
    );
  });

  test('lists the main events in a table', () => {
    const table = contentOf(html, '<table>', '</table>');
    expect(table.split('</tr>').map(textOf).join('\n')).toMatchSnapshot();
    expect(table).not.toContain('BEAT');
  });

  test('states which records were omitted', () => {
    const NOTE = '<p class="note"><strong>';
    expect(html).not.toContain(NOTE);
    const cut = (framesMs: number, eventsMs: number, records = brokenInput().records) => {
      const from = (fromMs: number) => (fromMs === 0 ? null : { fromMs, toMs: 5000 });
      const kept = { frames: from(framesMs), events: from(eventsMs) };
      return renderReport(brokenInput({ kept, records, failure: null }));
    };
    expect(textOf(contentOf(cut(2000, 0), NOTE, '</p>'))).toMatchInlineSnapshot(
      `"Partial trace: to stay small, this page has only the frames from 2.00 s to 5.00 s (3 s). All other events are included. For another part of the run, use roost view TRACE --at TIME ."`,
    );
    expect(textOf(contentOf(cut(2000, 1000), NOTE, '</p>'))).toMatchInlineSnapshot(
      `"Partial trace: to stay small, this page has only the frames from 2.00 s to 5.00 s (3 s). It has the other events from 1.00 s to 5.00 s (4 s). Anything that began earlier may be missing. For another part of the run, use roost view TRACE --at TIME ."`,
    );
    expect(textOf(contentOf(cut(2000, 2000, []), '<h2 id="done">', '</p>'))).toMatchInlineSnapshot(
      `"Injected faults (0) None in the part of the run that is shown."`,
    );
  });
});

describe('a run without a failure', () => {
  const html = renderReport(brokenInput({ failure: null }));

  test('is reported as passed', () => {
    expect(textOf(contentOf(html, '<h1>', '</h1>'))).toMatchInlineSnapshot(
      `"All guarantees held 3 robots and 1 pad, seed 7"`,
    );
    expect(modelIn(html)).toMatchObject({ wrongs: [] });
    expect(html).not.toContain('class="verdict broken"');
  });

  test('may have no records at all', () => {
    const empty = renderReport(brokenInput({ failure: null, records: [] }));
    expect(modelIn(empty)).toMatchObject({ fromMs: 0, toMs: 1, lines: [] });
  });
});

test.each(['S1', 'S2', 'S3', 'S4', 'S5', 'L1', 'L2', 'L3', 'L4', 'crash'])(
  'the report explains %s',
  (promise) => {
    const failure = { promise, atMs: 5000, what: 'something' };
    const html = renderReport(brokenInput({ failure }));
    const { name, meaning, look } = explainGuarantee(promise);
    // A promise without an explanation is called by its id.
    expect(name).not.toBe(promise);
    for (const text of [meaning, look]) expect(html).toContain(escapeHtml(text));
  },
);

describe('hostile text', () => {
  const trace = new TraceWriter();
  trace.world(1, 'start', { member: HOSTILE });
  trace.world(2, 'fault', { fault: HOSTILE, members: [HOSTILE], forMs: 5, what: HOSTILE });
  trace.at(3, HOSTILE, 'alarm', { reason: HOSTILE });
  trace.at(4, HOSTILE, 'enter', { pad: HOSTILE, epoch: 1, fence: [1, HOSTILE], until: 9 });
  trace.send(5, HOSTILE, { kind: 'election', epoch: 1 }, { r1: { lost: HOSTILE } });
  trace.at(6, 'r1', 'drop', { reason: HOSTILE, bytes: 3 });
  trace.world(7, 'broken', { promise: HOSTILE, what: HOSTILE });
  const input = brokenInput({
    title: HOSTILE,
    commit: HOSTILE,
    command: HOSTILE,
    scenario: HOSTILE,
    robots: [HOSTILE, 'r1'],
    pads: [HOSTILE],
    records: trace.records(),
    failure: { promise: HOSTILE, atMs: 7, what: HOSTILE },
    summary: { [HOSTILE]: HOSTILE },
  });
  const html = renderReport(input);

  test('is escaped', () => {
    expect(html.match(/<img/i)).toBeNull();
    expect(html).not.toContain('<!--');
    expect(html.match(/<script/gi)).toHaveLength(2);
    expect(html.match(/<\/script>/gi)).toHaveLength(2);
  });

  test('is preserved in full', () => {
    expect(JSON.stringify(modelIn(html))).toContain(JSON.stringify(HOSTILE).slice(1, -1));
    expect(modelIn(html)).toEqual(JSON.parse(JSON.stringify(buildModel(input).model)));
    expect(html).toContain('&lt;/script&gt;&lt;img src=x onerror=&quot;alert(1)&quot;&gt;');
  });
});
