/** What a program may ask of the floor. Its thread loads this file, which therefore imports little. */

import type { FloorRequest } from '../../firmware/library/floor-link.ts';
import { isObject } from '../../src/common/json.ts';

export const STEP_MS = 20;

export const BAD_REQUEST = {
  error:
    'the floor takes drive with two finite numbers in m/s and rad/s, or goTo with [x, y] in meters or the ID of a pad',
} as const;

const MAX_METERS = 2000;

export function isValidRequest(request: unknown, pads: object): request is FloorRequest {
  if (!isObject(request)) return false;
  const { drive, goTo } = request;
  const isPair = (value: unknown, limit: number): boolean =>
    Array.isArray(value) &&
    value.length === 2 &&
    value.every((number) => typeof number === 'number' && Math.abs(number) <= limit);
  if ('drive' in request && !isPair(drive, Number.MAX_VALUE)) return false;
  if (!('goTo' in request)) return true;
  return typeof goTo === 'string' ? Object.hasOwn(pads, goTo) : isPair(goTo, MAX_METERS);
}
