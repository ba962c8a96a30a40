/** What a browser must load before it draws a view: at most 60 KiB of script, compressed. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { pageFolder } from '../../../monitor/page/build.ts';

const MAX_BYTES = 60 * 1024;

test('the scripts of each view, including shared ones, stay within the size limit', async () => {
  const folder = await pageFolder();
  const html = readFileSync(join(folder, 'index.html'), 'utf8');
  const scripts = [...html.matchAll(/(?:src|href)="\.\/([^"]+\.js)"/g)].map((match) => match[1]!);
  expect(scripts.length).toBeGreaterThan(0);
  const later = readdirSync(join(folder, 'assets')).filter((name) => /-view-.*\.js$/.test(name));
  expect(later.length).toBeGreaterThan(2);
  for (const view of later) {
    const loaded = new Set<string>();
    for (const script of [...scripts, `assets/${view}`]) follow(folder, script, loaded);
    let bytes = 0;
    for (const script of loaded) bytes += gzipSync(readFileSync(join(folder, script))).length;
    expect(bytes, view).toBeGreaterThan(5000);
    expect(bytes, view).toBeLessThan(MAX_BYTES);
  }
});

test('the page is a production build, even when a test builds it', async () => {
  const assets = join(await pageFolder(), 'assets');
  for (const name of readdirSync(assets).filter((file) => file.endsWith('.js'))) {
    const text = readFileSync(join(assets, name), 'utf8');
    expect(/jsxDEV|fileName:|\.tsx["']/.exec(text)?.[0], name).toBeUndefined();
  }
});

test('the page has no inline scripts or styles, and no external resources', async () => {
  const folder = await pageFolder();
  const html = readFileSync(join(folder, 'index.html'), 'utf8');
  expect(html).not.toMatch(/<style|style=|<script(?![^>]*\bsrc=)|\son\w+=|https?:|\/\//);
});

test('an existing build of the page is reused', async () => {
  const said: string[] = [];
  const first = await pageFolder();
  expect(await pageFolder((text) => said.push(text))).toBe(first);
  expect(said).toEqual([]);
});

/** A script with all that it imports at once. What it imports later is named by import(). */
function follow(folder: string, script: string, loaded: Set<string>): void {
  if (loaded.has(script)) return;
  loaded.add(script);
  const text = readFileSync(join(folder, script), 'utf8');
  for (const [, name] of text.matchAll(
    /(?:^|[;}\s])(?:import|export)[^;()"']*["']\.\/([^"']+\.js)["']/g,
  )) {
    const next = `assets/${name}`;
    if (existsSync(join(folder, next))) follow(folder, next, loaded);
  }
}
