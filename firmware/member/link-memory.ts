/** The file ID.links. It only decides about a warning, so no problem with it stops the member. */

import { attempt } from '../platform/errors.ts';
import type { Log } from '../platform/log.ts';
import type { LinkMemory } from '../radio/link-watch.ts';
import { type FileStore, type FileStoreOptions, openFileStore } from '../store/file-store.ts';

/** The file has one path per line. A damaged line matches no path. */
export function openLinkMemory(
  where: Omit<FileStoreOptions, 'kind' | 'onError'>,
  log: Pick<Log, 'warn'>,
): LinkMemory & Pick<FileStore, 'close'> {
  const onError = (message: string | null) => message !== null && log.warn(message);
  const store = openFileStore({ ...where, kind: 'links', onError });
  let saved = Buffer.from(attempt(() => store.load()) ?? []).toString();
  return {
    paths: saved.split('\n'),
    save(paths) {
      const text = paths.map((path) => `${path}\n`).join('');
      // The store reports a failed save itself, and retries it.
      if (text !== saved) store.save(Buffer.from(text)).then(undefined, () => {});
      saved = text;
    },
    close: () => store.close(),
  };
}
