/** A request to charge in an owner's words, for the log, the command line and the page. */

import { formatDuration } from '../common/format.ts';
import { CAUSE_TEXTS, type RequestStatus } from '../roles/charging/index.ts';
import type { Unchecked } from './received.ts';

/** `100 % was missed at 84 %, because other robots need the pads` */
export function requestText(request: Unchecked<RequestStatus>): string {
  const { to, status, cause, battery, secondsLeft } = request;
  const due = typeof secondsLeft === 'number' ? ` in ${formatDuration(1000 * secondsLeft)}` : '';
  const predicate =
    status === 'open'
      ? `is due${due || ' now'}`
      : status === 'late'
        ? 'will be missed'
        : `was ${status}`;
  const why = Object.entries(CAUSE_TEXTS).find(([code]) => code === cause)?.[1];
  const level = typeof battery === 'number' ? ` at ${battery} %` : '';
  return `${to ? `${to} %` : 'the usual level'} ${predicate}${level}${why ? `, because ${why}` : ''}`;
}
