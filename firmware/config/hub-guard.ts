/** Completes the pads with `guard: hub` in a zone as written, which may be invalid. */

import { type GuardName, isJoint } from '../../src/protocol/index.ts';
import type { Finding } from '../settings/finding.ts';
import { isMapping, membersAt, valueAt } from '../settings/path.ts';
import { writtenGuard } from '../settings/written-members.ts';
import { isWiredBoard } from './hosted-pads.ts';
import { withListedRobots } from './identical-robots.ts';

/**
 * Such a pad is unwired, and runs on the hub's board unless it has an address. Completes the zone in
 * place. With `guard`, the pads also get that guard instead.
 *
 * `roost init --hub` writes the setting, so a later edit that rules it out must not be refused. The
 * pad then gets `guard: controller`, and the result has a warning for it.
 */
export function completeHubPads(zone: unknown, guard?: GuardName): Finding[] {
  const hub = valueAt(zone, ['hub']);
  const hubPad = membersAt(zone, 'pads').find(({ member }) => valueAt(member, ['id']) === hub);
  const address = hubPad && (valueAt(hubPad.member, ['ssh']) ?? valueAt(zone, ['ssh']));
  const ssh = typeof address === 'string' ? address.replaceAll('%id', String(hub)) : undefined;
  return hubPads(zone).flatMap(({ member, path }): Finding[] => {
    const [id, board = 'virtual'] = [valueAt(member, ['id']), valueAt(member, ['board'])];
    const isWired = isWiredBoard(board);
    const movesToHub = !isWired && id !== hub && valueAt(member, ['ssh']) === undefined;
    const obstacle = isWired ? 'nothing would operate its hardware without it' : obstacleIn(zone);
    Object.assign(member as object, {
      board,
      ...(movesToHub && ssh && { ssh }),
      ...(guard && { guard }),
      ...(obstacle && { guard: 'controller' }),
    });
    if (obstacle === null) return [];
    const what = `pad ${id} uses guard: controller instead of hub, and stops with its controller, because ${obstacle}`;
    return [{ path: [...path, 'guard'], what, fix: 'set guard: controller' }];
  });
}

export function hubPads(zone: unknown): ReturnType<typeof membersAt> {
  return membersAt(zone, 'pads').filter(({ member }) => isJoint(writtenGuard(member)));
}

function obstacleIn(zone: unknown): string | null {
  if (isMapping(zone) && withListedRobots(zone).anonymous)
    return 'identical robots cannot tell whether all of them agree';
  const corridors = valueAt(zone, ['corridors']);
  return Array.isArray(corridors) && corridors.length > 0
    ? 'robots cannot guard a pad in a zone with corridors'
    : null;
}
