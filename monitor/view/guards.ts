/** The protocol's questions about a pad's guard. Each answer is no while the guard is unknown. */
import * as guards from '../../src/protocol/pad-guards.ts';
import type { PadView } from './view.ts';

type Guarded = Pick<PadView, 'guard'>;

export function hasController({ guard }: Guarded): boolean {
  return !!guard && guards.hasController({ guard });
}

export function isPassive({ guard }: Guarded): boolean {
  return !!guard && guards.isPassive({ guard });
}

export function robotsAccept({ guard }: Guarded): boolean {
  return !!guard && guards.robotsAccept({ guard });
}
