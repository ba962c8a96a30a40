/** A flashing plan is plain data. `plan.ts` makes it, and `apply.ts` carries it out. */

import type { Question } from '../../cli/questions.ts';
import type { MembersReview } from '../../members/adopt-plans.ts';
import type { UndoReview } from '../base/deployment-base.ts';
import type { BoardPlan } from '../board/board-plan.ts';

export interface FlashPlan {
  /** What the owner sees, and may decline, before the first step. */
  readonly reviews: readonly InZone<Review>[];
  /** What the member steps are expected to ask. A no skips only that repair or lockout. */
  readonly questions: readonly Question[];
  /** The changes in a few lines. Empty for a single board. */
  readonly overview: readonly string[];
  readonly steps: readonly InZone<Step>[];
}

/** `zone` is an index into the survey's zones. The hub's steps belong to the first. */
export type InZone<T> = T & { readonly zone: number };

export type Review =
  | ({ readonly kind: 'undo' } & UndoReview)
  | ({ readonly kind: 'members' } & MembersReview)
  | { readonly kind: 'risk'; readonly statement: string };

export type Step = FolderStep | HubStep | BoardStep | MemberStep | Note;

/** Steps in the owner's folder. */
type FolderStep =
  | { readonly kind: 'record-members' }
  | { readonly kind: 'keep-secrets' }
  | { readonly kind: 'write-swarm-file' }
  | { readonly kind: 'report-files' }
  | { readonly kind: 'remember-address'; readonly ssh: string };

export type HubStep =
  | { readonly kind: 'install-mosquitto' }
  | { readonly kind: 'replace-hub-secrets'; readonly deletedHub: string }
  | { readonly kind: 'renew-certificates' }
  | { readonly kind: 'configure-broker'; readonly leaving: readonly string[] }
  | { readonly kind: 'check-broker'; readonly id: string }
  | { readonly kind: 'remove-broker'; readonly id: string }
  | { readonly kind: 'check-old-listener' }
  | { readonly kind: 'start-monitor' }
  | { readonly kind: 'check-bridge' };

type BoardStep =
  | { readonly kind: 'flash-board'; readonly board: BoardPlan }
  | {
      readonly kind: 'roll-out';
      readonly boards: readonly BoardPlan[];
      readonly moving: readonly string[];
    }
  | { readonly kind: 'show-monitor'; readonly id: string };

/** What these steps do depends on what the flashed members report. */
type MemberStep =
  | { readonly kind: 'update-members' }
  /** The boards of `replaced` now run other members. */
  | { readonly kind: 'lock-out'; readonly replaced: readonly string[] }
  | { readonly kind: 'clear-retained'; readonly ids: readonly string[] };

interface Note {
  readonly kind: 'note';
  readonly level: 'log' | 'warn';
  readonly text: string;
}
