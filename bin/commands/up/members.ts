/** Makes the swarm's members match the swarm file while `roost up` runs them. */

import type { SwarmConfig } from '../../../firmware/config/index.ts';
import { listedRobots } from '../../../src/protocol/index.ts';
import type { Confirm } from '../../../tools/members/ask-leader.ts';
import { failureText, reconcileMembers } from '../../../tools/members/reconcile.ts';
import { EXIT, ExitError } from '../../errors.ts';

interface UpRun {
  readonly zones: readonly SwarmConfig[];
  readonly started: readonly string[];
  readonly yes: boolean;
  readonly report: (text: string) => void;
  /** Stops the members. */
  readonly stop: () => void;
}

/**
 * Resolves to the error to exit with if `--yes` has left robots unable to charge. The members keep
 * running as long as any robot can use them.
 */
export async function updateMembers(run: UpRun): Promise<ExitError | null> {
  const { started, yes, report } = run;
  // The screen has the keyboard by now, so only --yes can confirm a repair.
  const confirm: Confirm = async () => (yes ? 'yes' : 'unasked');
  const zones = run.zones.filter(({ boards }) => started.some((id) => boards.has(id)));
  const failures: string[] = [];
  let isUseless = true;
  for (const zone of zones) {
    const result = await reconcileMembers(zone, { started, confirm, say: report });
    const { problems, stranded } = result;
    isUseless &&= listedRobots(zone.roster).every(({ id }) => stranded.includes(id));
    if (stranded.length === 0) for (const { text } of problems) report(`warning: ${text}`);
    else {
      failures.push(failureText(result));
      report(`${yes ? 'error' : 'warning'}: ${failureText(result)}`);
    }
  }
  if (!yes || failures.length === 0) return null;
  if (isUseless) run.stop();
  return new ExitError(failures.join('\n'), EXIT.timeout);
}
