import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** Writes private files below `root`, and returns it. Scripts become executable. */
export function writeTree(
  root: string,
  files: Readonly<Record<string, string | Uint8Array>>,
): string {
  mkdirSync(root, { recursive: true });
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    const isScript = typeof text === 'string' && text.startsWith('#!');
    writeFileSync(join(root, path), text, { mode: isScript ? 0o755 : 0o600 });
  }
  return root;
}
