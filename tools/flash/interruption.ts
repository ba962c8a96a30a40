/**
 * Handles Ctrl-C during flashing: aborts the work first, so that the command can still report the
 * state of the board.
 */

export interface Interruption {
  readonly signal: AbortSignal;
  /** If a signal was caught, raises it again to terminate the process. */
  reraise(): void;
}

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

export function listenForInterruption(): Interruption {
  const controller = new AbortController();
  let caught: NodeJS.Signals | null = null;
  for (const signal of SIGNALS)
    process.on(signal, () => {
      // A second signal terminates immediately.
      if (caught !== null) end(signal);
      caught = signal;
      controller.abort();
    });
  return {
    signal: controller.signal,
    reraise() {
      if (caught !== null) end(caught);
    },
  };
}

function end(signal: NodeJS.Signals): void {
  process.removeAllListeners(signal);
  process.kill(process.pid, signal);
}
