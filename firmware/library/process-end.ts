/** Runs a last action when the process ends. Node.js emits no `exit` for an unhandled signal. */

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

const actions: (() => void)[] = [];

/** `action` must be synchronous. A signal that the program handles does not run it. */
export function beforeProcessEnds(action: () => void): void {
  if (actions.push(action) > 1) return;
  process.on('exit', runActions);
  for (const signal of SIGNALS) listen(signal);
}

function runActions(): void {
  for (const action of actions) action();
}

/** This listener runs first and is removed, so that the others see the process as if it had none. */
function listen(signal: NodeJS.Signals): void {
  process.prependOnceListener(signal, () => {
    if (process.listenerCount(signal) > 0) {
      process.nextTick(listen, signal);
      return;
    }
    runActions();
    process.kill(process.pid, signal);
  });
}
