/** Checks that a lock works before it is measured. This needs servers, so it is not a test. */

import { setTimeout as sleep } from 'node:timers/promises';
import type { ClientGroup } from './client-group.ts';

/** Many times what any of them needs to let somebody in. */
const KEPT_OUT_MS = 100;

/** Each client gets in only when the one before it has left. Throws when that is not so. */
export async function mustBeLock(crew: ClientGroup): Promise<void> {
  const [first, ...others] = crew.ids as [string, ...string[]];
  await crew.have(first, 'want', 'enter');
  let inside = first;
  for (const next of others) {
    const mark = crew.mark();
    crew.send('want', [next]);
    await crew.sees(next, 'ask', mark);
    await sleep(KEPT_OUT_MS);
    crew.check();
    await crew.have(inside, 'leave', 'free');
    await crew.sees(next, 'enter', mark);
    inside = next;
  }
  await crew.have(inside, 'leave', 'free');
}
