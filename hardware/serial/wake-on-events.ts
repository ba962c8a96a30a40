/**
 * serialport's addon calls back without running promise continuations. From Node.js 26.4 on, a read
 * would then wait for the next unrelated event (github.com/serialport/node-serialport, issue 3148).
 */

/** Takes a port's poller, or the prototype of all. A program's preload embeds this function's source. */
export function wakeOnEvents(poller: { emit(...args: unknown[]): boolean }): void {
  const { emit } = poller;
  poller.emit = function (...args) {
    setImmediate(() => {});
    return emit.apply(this, args);
  };
}
