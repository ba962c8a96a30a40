/**
 * Opens the body that the swarm file configures for a member. Only that body's driver is loaded,
 * so the packages of other drivers need not be installed.
 */

import { isRobot, memberId } from '../../src/protocol/index.ts';
import type { BodyReport, PadReport, RoleInput } from '../../src/roles/index.ts';
import type { Body, PadBody } from '../../src/runtime/ports.ts';
import type { MonotonicClock } from '../platform/clock.ts';
import { shownPath } from '../platform/command-line.ts';
import { configError } from '../settings/config-error.ts';
import type { SwarmConfig } from '../settings/swarm-config.ts';
import { bodyOf } from './bodies.ts';
import { type BodyContext, boardOf } from './context.ts';

/** Creates a body that replaces the configured one. */
export type MakeBody = (context: BodyContext, feed: (input: RoleInput) => void) => Body | PadBody;

interface MemberBodyContext extends BodyContext {
  readonly clock: MonotonicClock;
  readonly makeBody?: MakeBody | undefined;
}

/** Opens a member's body, whose reports become inputs of its role. Rejects as `openRobot` does. */
export function openBody(
  context: MemberBodyContext,
  feed: (input: RoleInput) => void,
): Promise<Body | PadBody> {
  const { config, self, makeBody } = context;
  if (makeBody) return Promise.resolve(makeBody(context, feed));
  if (!isRobot(config.roster, self)) {
    return openPad(context, (report) => feed({ type: 'pad-body', report }));
  }
  return openRobot(context, (report) => feed({ type: 'body', report }));
}

/** Throws ConfigError. The file itself stays valid, so that its other members and the tools run. */
export function requireNoHazard(config: SwarmConfig, id: string): void {
  const hazard = bodyOf(config.boards.get(id)!).hazard?.(config, id);
  if (!hazard) return;
  const what = `${id} will not start, because ${hazard.what}`;
  throw configError(shownPath(config.file), what, hazard.fix);
}

/** Rejects with BoardError if this machine lacks what the board needs. */
export async function openRobot(
  context: BodyContext,
  onReport: (report: BodyReport) => void,
): Promise<Body> {
  requireNoHazard(context.config, memberId(context.config.roster, context.self));
  const board = boardOf(context);
  // The schema offers a robot only the bodies that have `openRobot`.
  return bodyOf(board).openRobot!(board, context, onReport);
}

/** Like `openRobot`, for a pad. */
export function openPad(
  context: BodyContext,
  onReport: (report: PadReport) => void,
): Promise<PadBody> {
  const board = boardOf(context);
  return bodyOf(board).openPad!(board, context, onReport);
}
