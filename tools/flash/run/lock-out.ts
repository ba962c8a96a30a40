/** Takes the credentials from the members that `roost flash --all` has removed from a swarm with a hub. */

import { rmSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import type { SwarmConfig } from '../../../firmware/config/index.ts';
import { swarmCommand } from '../../../firmware/index.ts';
import { writeAtomically } from '../../../firmware/store/index.ts';
import { errorMessage } from '../../../src/common/format.ts';
import {
  listedPads,
  listedRobots,
  type Roster,
  robotsAccept,
} from '../../../src/protocol/index.ts';
import { newPassword } from '../../broker/mosquitto/passwords.ts';
import { type Question, unconfirmedText } from '../../cli/questions.ts';
import { openZoneConnection } from '../../client/zone-connection.ts';
import { awaitDepartures, leavers } from '../../hub/leavers.ts';
import { passwordPath } from '../../hub/secrets.ts';
import { wantedOf } from '../../members/differences.ts';
import { localLock } from '../../members/plan.ts';
import { unlessInterrupted } from '../../shell/flash-error.ts';
import { allZones } from '../../swarm-file/swarm-file.ts';
import type { FlashRun, ShellRun } from '../context.ts';

/** Returns the members whose accounts the hub must delete now. `replaced` no longer have a board. */
export async function lockOut(
  run: ShellRun,
  config: SwarmConfig,
  replaced: readonly string[],
): Promise<readonly string[]> {
  const { reporter, signal } = run;
  const { leaving } = wantedOf(config.roster, localLock(config));
  const ids = leavers(config).filter((id) => leaving.includes(id));
  if (ids.length === 0) return [];
  reporter.log(`locking out ${ids.join(', ')}`);
  const zone = openZoneConnection(config, reporter.warn);
  const { removed, unaware, busy } = await unlessInterrupted(
    awaitDepartures(zone, config, ids),
    signal,
  ).finally(() => zone.close());
  const remaining = ids.filter((id) => !removed.includes(id));
  if (remaining.length > 0)
    reporter.warn(
      `${remaining.join(', ')} can still connect, because the removal is not complete; run this command again`,
    );
  const atRisk = unaware.filter((id) => !replaced.includes(id));
  const spared = (await mayStayUnaware(run, config, atRisk)) ? [] : atRisk;
  const out = removed.filter((id) => !spared.includes(id));
  if (out.length === 0) return [];
  if (busy.length > 0)
    reporter.warn(`the pad of ${busy.join(', ')} may still be occupied; move that robot away`);
  // A later member with the same ID must not get the same password.
  for (const id of out) writeAtomically(passwordPath(config, id), `${newPassword()}\n`);
  // No member with a deleted line receives a new key, so the rotation must wait for all of them.
  const waiting = leavers(config).filter((id) => !out.includes(id));
  if (waiting.length > 0)
    reporter.warn(
      `the key on ${out.join(', ')} stays valid until ${waiting.join(', ')} can be locked out too`,
    );
  else if (await replaceKey(run, config, out))
    for (const id of out) rmSync(passwordPath(config, id));
  return out;
}

/** Robots that never learn of their removal could form a second majority for a pad that robots guard. */
export function lockoutQuestion(roster: Roster, unaware: readonly string[]): Question | null {
  if (!listedPads(roster).some(robotsAccept) || unaware.length === 0) return null;
  const ids = unaware.join(', ');
  return {
    statement: `once locked out, ${ids} cannot learn of the removal, and could drive onto an occupied pad that has no controller. Erase or replace the SD card of ${ids} before the next start`,
    facts: { erased: unaware },
  };
}

async function mayStayUnaware(
  { reporter, confirm, signal }: FlashRun,
  { roster }: SwarmConfig,
  unaware: readonly string[],
): Promise<boolean> {
  const question = lockoutQuestion(roster, unaware);
  if (question === null || (await unlessInterrupted(confirm(question), signal))) return true;
  const ids = unaware.join(', ');
  reporter.warn(
    `not locking out ${ids}; ${unconfirmedText(question)}, or else switch on ${ids}, and run this command again`,
  );
  return false;
}

function rotationObstacle(
  { key, links }: SwarmConfig,
  zones: readonly SwarmConfig[],
): string | null {
  if ('env' in key) return 'the key is not in a file';
  // A rotated key file names its zone, so the other zones could no longer use it.
  if (zones.filter((zone) => isDeepStrictEqual(zone.key, key)).length > 1)
    return 'several zones share the key file';
  return links.every(({ serial }) => serial !== undefined)
    ? 'a rotation needs a radio module on this computer'
    : null;
}

/** Returns false if the next run must try again. */
async function replaceKey(
  { options, reporter, rotateKey, signal }: ShellRun,
  config: SwarmConfig,
  removed: readonly string[],
): Promise<boolean> {
  const stillValid = `the key on ${removed.join(', ')} is still valid`;
  const obstacle = rotationObstacle(config, allZones(options));
  if (obstacle !== null) {
    reporter.warn(`${stillValid}, because ${obstacle}; to replace it, see docs/run/fleet.md`);
    return true;
  }
  if (options.without?.length) {
    const skipped = options.without.join(',');
    reporter.warn(
      `${stillValid} until you flash all members, because ${skipped} could not charge with an old key. ` +
        `To replace it regardless, run: ${swarmCommand('rotate')} --without ${skipped}`,
    );
    return false;
  }
  const visitors = listedRobots(config.roster).flatMap(({ id, visitor }) => (visitor ? id : []));
  const request = { config: options.config, set: options.set, without: visitors };
  const rotation = rotateKey(removed, request).then(
    () => true,
    (error: unknown) => {
      reporter.warn(`${stillValid}: ${errorMessage(error)}. Then run this command again`);
      return false;
    },
  );
  return unlessInterrupted(rotation, signal);
}
