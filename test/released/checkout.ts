/** Loads the sources of any checkout, whose folders may be those of an earlier release. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';

/** `path` is today's. Up to 0.7.0, the files of `firmware/settings` were in two other folders. */
export function importFrom(checkout: string, path: string) {
  const earlier = ['config', 'mqtt'].map((folder) => path.replace('/settings/', `/${folder}/`));
  const paths = [path, ...earlier].map((each) => join(checkout, each));
  return import(paths.find(existsSync) ?? paths[0]!);
}
