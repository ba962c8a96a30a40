/**
 * Wraps a report in one self-contained HTML file.
 *
 * Its content security policy allows only its own script and style, by hash, and no requests. Even
 * text that escaped HTML quoting could do no harm.
 */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';

/** The monitor has a dark-mode button; a report follows the system setting instead. */
const DARK = /:root\[data-theme="dark"\] (\{[^}]*\})/g;

interface Page {
  readonly title: string;
  /** CSS in addition to the shared colours and basics. */
  readonly style: string;
  /** A module without imports; null when the page needs none. */
  readonly script: string | null;
  /** Content of the body, as HTML. */
  readonly body: string;
}

export function documentOf({ title, style, script, body }: Page): string {
  const styles = [palette(), pageFile('basics.css'), style].join('\n');
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="${policy(script, styles)}">
<meta name="color-scheme" content="light dark">
<meta name="referrer" content="no-referrer">
<title>${escapeHtml(title)}</title>
<style>${styles}</style>
</head>
<body>
${body}${script === null ? '' : `\n<script type="module">${script}</script>`}
</body>
</html>
`;
}

/** The colours of everything that the simulator draws. */
export function palette(): string {
  const colours = viewerFile('colours.css') + pageFile('palette.css');
  return colours.replace(DARK, '@media (prefers-color-scheme: dark) { :root $1 }');
}

/** Reads one of the report's style sheets. */
export function pageFile(name: string): string {
  return readFileSync(new URL(`./page/${name}`, import.meta.url), 'utf8');
}

/** Reads one of the viewer's style sheets. */
export function viewerFile(name: string): string {
  return readFileSync(new URL(`../../monitor/viewer/${name}`, import.meta.url), 'utf8');
}

function policy(script: string | null, style: string): string {
  const scripts = script === null ? "'none'" : hashOf(script);
  return `default-src 'none'; script-src ${scripts}; style-src ${hashOf(style)}; base-uri 'none'; form-action 'none'`;
}

function hashOf(text: string): string {
  return `'sha256-${createHash('sha256').update(text).digest('base64')}'`;
}

const ENTITIES: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
};

/** For the content of elements and for quoted attributes. */
export function escapeHtml(text: string): string {
  return text.replace(/[&<>"']/g, (char) => ENTITIES[char]!);
}

/** JSON for a `<script type="application/json">`: no text in it can end the element. */
export function embeddedJson(value: unknown): string {
  return JSON.stringify(value).replaceAll('<', '\\u003c');
}

/** Texts are written for the terminal, in lower case and without a full stop. */
export function sentence(text: string): string {
  return `${text.charAt(0).toUpperCase()}${text.slice(1)}.`;
}
