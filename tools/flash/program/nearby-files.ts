/** Lists the files around the swarm file, where users keep secrets that it does not name. */

import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';

export interface NearbyFile {
  readonly path: string;
  readonly mode: number;
}

/** The swarm file may lie in a home directory, so the search is limited. */
const MAX_ENTRIES = 2000;
const MAX_ENTRIES_PER_FOLDER = 500;
const SKIPPED = /^(node_modules|__pycache__|\.git|\.?venv)$/;

/** The nearest files come first. Links to files are followed, and links to folders are not. */
export function nearbyFiles(root: string): NearbyFile[] {
  const files: NearbyFile[] = [];
  const folders = [root];
  let count = 0;
  for (const folder of folders) {
    const entries = orNull(() => readdirSync(folder, { withFileTypes: true })) ?? [];
    if (folder !== root && entries.length > MAX_ENTRIES_PER_FOLDER) continue;
    for (const entry of entries.sort((a, b) => (a.name < b.name ? -1 : 1))) {
      const path = join(folder, entry.name);
      if (entry.isDirectory() && !SKIPPED.test(entry.name)) folders.push(path);
      const stats = orNull(() => statSync(path));
      if (stats?.isFile()) files.push({ path, mode: stats.mode });
    }
    count += entries.length + 1;
    if (count >= MAX_ENTRIES) break;
  }
  return files;
}

/** An unreadable file is an error only if the program includes it, which the collector reports. */
function orNull<T>(read: () => T): T | null {
  try {
    return read();
  } catch {
    return null;
  }
}
