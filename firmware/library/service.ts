/**
 * Makes a program that systemd started stop like `roost robot`. The member itself reports
 * readiness, health and the watchdog (firmware/service).
 */

/** The exit codes of `roost robot`. systemd does not restart a member after a swarm's shutdown. */
const EXIT_CODES: Readonly<Record<string, number>> = { twin: 3, 'shut-down': 80 };
/** How long the program may clean up after leaving the swarm. Well below the unit's watchdog. */
const CLEAN_UP_MS = 5000;

interface Member {
  readonly ended: Promise<string>;
  close(): Promise<void>;
}

export function runAsService(member: Member): void {
  let isStopping = false;
  const stop = (): void => {
    // A program with its own handler decides when to close.
    if (process.listenerCount('SIGTERM') > 1) return;
    isStopping = true;
    member.close().catch(() => {});
  };
  // First, so that a handler added with `once` is still counted.
  process.prependListener('SIGTERM', stop);
  // The derived promise is not caught: a member that has failed must end the service.
  void member.ended.then((end) => {
    process.off('SIGTERM', stop);
    if (end === 'closed' && !isStopping) return;
    if (end !== 'closed') {
      // Also overrides a `process.exit(0)` of the program.
      process.on('exit', () => {
        process.exitCode = EXIT_CODES[end];
      });
    }
    setTimeout(() => process.exit(), CLEAN_UP_MS).unref();
  });
}
