/** Completes and validates the pads with `guard: hub` in a zone as written, which may be invalid. */

import { type GuardName, isJoint } from '../../src/protocol/index.ts';
import type { Finding } from './finding.ts';
import { isWiredBoard } from './hosted-pads.ts';
import { membersAt, valueAt } from './path.ts';
import { writtenGuard } from './written-guard.ts';

/**
 * Such a pad is unwired, and runs on the hub's board unless it has an address. Completes the zone in
 * place. With `guard`, the pads also get that guard instead.
 */
export function completeHubPads(zone: unknown, guard?: GuardName): void {
  const hub = valueAt(zone, ['hub']);
  const hubPad = membersAt(zone, 'pads').find(({ member }) => valueAt(member, ['id']) === hub);
  const address = hubPad && (valueAt(hubPad.member, ['ssh']) ?? valueAt(zone, ['ssh']));
  const ssh = typeof address === 'string' ? address.replaceAll('%id', String(hub)) : undefined;
  for (const { member } of hubPads(zone)) {
    const lacks = (key: string): boolean => valueAt(member, [key]) === undefined;
    Object.assign(member as object, {
      ...(lacks('board') && { board: 'virtual' }),
      ...(lacks('ssh') && ssh && member !== hubPad?.member && { ssh }),
      ...(guard && { guard }),
    });
  }
}

export function hubPads(zone: unknown): ReturnType<typeof membersAt> {
  return membersAt(zone, 'pads').filter(({ member }) => isJoint(writtenGuard(member)));
}

export function validateHubGuard(zone: unknown, { anonymous = false } = {}): Finding[] {
  return hubPads(zone).flatMap(({ member, path }): Finding[] => {
    const guard = [...path, 'guard'];
    const pad = `pad ${valueAt(member, ['id'])}`;
    if (isWiredBoard(valueAt(member, ['board']))) {
      const what = `${pad} has hardware, which nothing would operate while the hub is off`;
      const fix = 'set guard: controller, or board: virtual if nothing is wired to the pad';
      return [{ path: guard, also: [[...path, 'board']], what, fix }];
    }
    if (!anonymous) return [];
    const what = `${pad} cannot have guard: hub, because identical robots cannot tell whether all of them agree`;
    const fix = 'set guard: controller, or list each robot with an ID';
    return [{ path: guard, also: [['robots']], what, fix }];
  });
}
