/** A progress bar with the remaining time. It prints nothing unless the stream is a terminal. */

import { formatCount, formatWholeSeconds, plural } from '../../src/common/format.ts';

const WIDTH = 24;

export interface Progress {
  show(done: number, total: number, failures: number): void;
  /** Shows the share of one long step that is done. */
  step(label: string, share: number): void;
  /** Clears the line. */
  end(): void;
}

export function progressOn(stream: NodeJS.WriteStream): Progress {
  if (!stream.isTTY) return { show() {}, step() {}, end() {} };
  const startMs = performance.now();
  return {
    show(done, total, failures) {
      const broken = failures === 0 ? '' : `, ${failures} failed`;
      const leftMs = ((performance.now() - startMs) / done) * (total - done);
      stream.write(
        `\r[${barOf(done / total)}] ${formatCount(done)} of ${plural(total, 'run')}${broken}${leftText(leftMs)}\x1b[K`,
      );
    },
    step(label, share) {
      stream.write(`\r[${barOf(share)}] ${label}: ${Math.floor(100 * share)} %\x1b[K`);
    },
    end() {
      stream.write('\r\x1b[K');
    },
  };
}

function barOf(share: number): string {
  const filled = Math.round(WIDTH * share);
  return '#'.repeat(filled) + '.'.repeat(WIDTH - filled);
}

/** Empty until the first run has finished. */
function leftText(ms: number): string {
  if (!Number.isFinite(ms)) return '';
  return `, ${formatWholeSeconds(ms)} left`;
}
