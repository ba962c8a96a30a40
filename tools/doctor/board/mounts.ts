/** What is mounted where, from /proc/mounts: what a folder really stands on. */

import { textOf } from './files.ts';

export interface Mount {
  readonly device: string;
  /** Where it is mounted. */
  readonly at: string;
  readonly type: string;
  readonly options: readonly string[];
}

/** In the order of the kernel: later ones cover earlier ones. */
export function mountsOf(root: string): Mount[] {
  const lines = textOf(root, 'proc/mounts')?.split('\n') ?? [];
  return lines.flatMap((line) => {
    const [device, at, type, options] = line.split(' ').map(unescaped);
    return options === undefined
      ? []
      : [{ device: device!, at: at!, type: type!, options: options.split(',') }];
  });
}

/** The one that holds `path`, which is absolute; null when nothing does. */
export function mountOf(mounts: readonly Mount[], path: string): Mount | null {
  const holds = (at: string) => at === '/' || path === at || path.startsWith(`${at}/`);
  let best: Mount | null = null;
  for (const mount of mounts) {
    if (holds(mount.at) && mount.at.length >= (best?.at.length ?? 0)) best = mount;
  }
  return best;
}

const IN_MEMORY: ReadonlySet<string> = new Set(['tmpfs', 'ramfs']);

/** What is written there is gone after a power cut. An overlay keeps what is written in its upper folder. */
export function isInMemory(mounts: readonly Mount[], mount: Mount): boolean {
  if (IN_MEMORY.has(mount.type)) return true;
  if (mount.type !== 'overlay') return false;
  const upper = mount.options
    .find((option) => option.startsWith('upperdir='))
    ?.slice('upperdir='.length);
  const below = upper === undefined ? null : mountOf(mounts, upper);
  return below !== null && below.at !== mount.at && isInMemory(mounts, below);
}

export function isReadOnly({ options }: Mount): boolean {
  return options.includes('ro');
}

/** Spaces and the like stand there in octal. */
function unescaped(text: string): string {
  return text.replace(/\\([0-7]{3})/g, (_, code: string) =>
    String.fromCharCode(Number.parseInt(code, 8)),
  );
}
