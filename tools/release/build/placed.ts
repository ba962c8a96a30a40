/**
 * Emulates `import.meta` for bundled source files. Each file appears to be under share/ at its
 * checkout path, where its assets are copied too (assets.ts). Runs only inside a bundle.
 */

import { fileURLToPath } from 'node:url';

const SHARE = new URL('../share/', import.meta.url);

/** The replacement for `import.meta`. `path` is relative to the checkout's root. */
export function placed(path: string): { url: string; filename: string; dirname: string } {
  const url = new URL(path, SHARE);
  return {
    url: url.href,
    filename: fileURLToPath(url),
    dirname: fileURLToPath(new URL('.', url)).replace(/\/$/, ''),
  };
}
