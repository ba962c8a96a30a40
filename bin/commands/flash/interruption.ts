/** Ctrl-C while a board is being flashed: what runs is ended, and the last word is in what state the board is. */

export interface Interruption {
  readonly signal: AbortSignal;
  /** Ends this process as the signal would have, when there was one. */
  obey(): void;
}

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

export function listenForInterruption(): Interruption {
  const controller = new AbortController();
  let caught: NodeJS.Signals | null = null;
  for (const signal of SIGNALS)
    process.on(signal, () => {
      // A second one does not wait for anything.
      if (caught !== null) end(signal);
      caught = signal;
      controller.abort();
    });
  return {
    signal: controller.signal,
    obey() {
      if (caught !== null) end(caught);
    },
  };
}

function end(signal: NodeJS.Signals): void {
  process.removeAllListeners(signal);
  process.kill(process.pid, signal);
}
