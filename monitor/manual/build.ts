/** Renders docs/ as static pages, which the monitor serves under /manual/. Runs at build time. */

import { globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { Marked, type RendererObject, type Tokens } from 'marked';

const ROOT = join(import.meta.dirname, '../..');

export function buildManual(outDir: string): void {
  const read = (path: string): Buffer => readFileSync(join(ROOT, path));
  const write = (path: string, content: string | Buffer): void => {
    mkdirSync(dirname(join(outDir, path)), { recursive: true });
    writeFileSync(join(outDir, path), content);
  };
  for (const path of globSync('**/*.{md,svg,png,json,yaml}', { cwd: join(ROOT, 'docs') })) {
    const content = read(`docs/${path}`);
    write(servedPath(path), path.endsWith('.md') ? renderPage(path, String(content)) : content);
  }
  write('manual.css', read('monitor/manual/manual.css'));
  write('icon.svg', read('monitor/page/icon.svg'));
}

/** `path` is relative to docs/. All links are relative, so they work behind a proxy's path prefix. */
export function renderPage(path: string, markdown: string): string {
  const top = '../'.repeat(path.split('/').length - 1);
  const body = new Marked({ renderer: rendererOf(path) }).parse(markdown, { async: false });
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escaped(/^# (.+)/m.exec(markdown)?.[1] ?? path)} - Roost</title>
<link rel="icon" href="${top}icon.svg">
<link rel="stylesheet" href="${top}manual.css">
<nav><a href="${top}../">Swarm</a> <a href="${top}index.html">Manual</a> <small>r3 and p1 are examples</small></nav>
<main>
${body}</main>
</html>
`;
}

function rendererOf(path: string): RendererObject {
  const counts = new Map<string, number>();
  return {
    heading({ tokens, text, depth }) {
      // The same anchors as on GitHub, for which the links are written.
      const anchor = text
        .toLowerCase()
        .replace(/[^\p{L}\p{N} _-]/gu, '')
        .replaceAll(' ', '-');
      const count = counts.get(anchor) ?? 0;
      counts.set(anchor, count + 1);
      const id = count === 0 ? anchor : `${anchor}-${count}`;
      return `<h${depth} id="${id}">${this.parser.parseInline(tokens)}</h${depth}>\n`;
    },
    link({ href, tokens }) {
      const text = this.parser.parseInline(tokens);
      if (/^https?:/.test(href)) return `<a href="${escaped(href)}">${text}</a>`;
      // The monitor has neither source files nor directory listings.
      const target = posix.join(posix.dirname(path), href);
      const isServed = !target.startsWith('..') && /^#|\.\w+(?:#|$)/.test(href);
      return isServed ? `<a href="${escaped(servedPath(href))}">${text}</a>` : text;
    },
    code: ({ text }) => `<pre tabindex="0"><code>${escaped(text)}</code></pre>\n`,
    html: ({ text }) => (text.startsWith('<!--') ? '' : escaped(text)),
    table({ header, rows }) {
      const inline = ({ tokens }: Tokens.TableCell): string => this.parser.parseInline(tokens);
      // On a phone, each row becomes a block whose cells are labeled.
      const labels = header.map(({ text }) => escaped(text.replaceAll('`', '')));
      const lines = rows.map((cells) => {
        const code = labels[0] === 'Code' && /^`([a-z0-9-]+)`$/.exec(cells[0]!.text)?.[1];
        const html = cells.map((cell, at) => `<td data-label="${labels[at]}">${inline(cell)}</td>`);
        return `<tr${code ? ` id="${code}"` : ''}>${html.join('')}</tr>\n`;
      });
      const head = header.map((cell) => `<th>${inline(cell)}</th>`).join('');
      return `<table><thead><tr>${head}</tr></thead><tbody>\n${lines.join('')}</tbody></table>\n`;
    },
  };
}

function servedPath(path: string): string {
  return path.replace('README.md', 'index.md').replace(/\.md(?=#|$)/, '.html');
}

function escaped(text: string): string {
  return text.replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);
}
