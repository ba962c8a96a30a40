/** The result of `roost bench --check`, and the advice on `leaveMs` that follows from it. */

export interface Verdict {
  readonly mistakes: readonly string[];
  /** A warning does not fail the check. */
  readonly warnings: readonly string[];
  /** The longest time to clear the pad; null if the robot never left the contacts. */
  readonly measuredLeaveMs: number | null;
}

/** Allows for a weaker battery and a worse floor than during the check. */
const LEAVE_FACTOR = 1.5;

export function recommendedLeaveMs(measuredMs: number): number {
  return 100 * Math.max(1, Math.ceil((LEAVE_FACTOR * measuredMs) / 100));
}

/** `configuredMs` is null if the swarm file has no `leaveMs` for this robot. */
export function leaveAdvice(id: string, measuredMs: number, configuredMs: number | null): string {
  const measured = `${id} cleared the pad in ${measuredMs} ms`;
  const recommended = `leaveMs: ${recommendedLeaveMs(measuredMs)}`;
  if (configuredMs !== null && configuredMs >= recommendedLeaveMs(measuredMs))
    return `${measured}, so it needs at least ${recommended}; the swarm file's ${configuredMs} is enough`;
  return `${measured}; to have a margin, set ${recommended} under its board in the swarm file (currently ${configuredMs ?? 'not set'})`;
}
