/** Shows a phase by icon, colour and label, each of which is sufficient. */

import { isCurrent, type RobotStatus, reportedStatusOf } from '../../view/members.ts';
import type { RobotView } from '../../view/view.ts';
import { lookup } from '../lookup.ts';
import { store, useView } from '../store.ts';
import { statusLabel } from './status.ts';
import './signs.css';

/** SVG paths in a 12 by 12 box. */
const SIGNS: Readonly<Record<string, string>> = {
  // A ring.
  working:
    'M6 1.6a4.4 4.4 0 1 0 0 8.8a4.4 4.4 0 1 0 0-8.8M6 3.6a2.4 2.4 0 1 1 0 4.8a2.4 2.4 0 1 1 0-4.8',
  // A pause symbol.
  parked: 'M2.5 2h2.4v8H2.5zM7.1 2h2.4v8H7.1z',
  // A plug.
  stranded: 'M5 1h2v6.5H5zM5 9h2v2H5z',
  cable: 'M3.4 1h1.4v2.4h2.4V1h1.4v2.4H10V6L7 8.6V11H5V8.6L2 6V3.4h1.4z',
  // An upward arrow.
  requesting: 'M6 1.2l4.2 4.6H7.4v5H4.6v-5H1.8z',
  // An hourglass.
  waiting: 'M2 1.2h8L7 6l3 4.8H2L5 6z',
  approaching: 'M1 4.8h5.2V1.6L11 6l-4.8 4.4V7.2H1z',
  // A lightning bolt.
  charging: 'M7.2 .8L2 6.8h3.2L4.4 11.2L10 4.8H6.6z',
  leaving: 'M11 4.8H5.8V1.6L1 6l4.8 4.4V7.2H11z',
  // Three dots.
  starting: 'M1 5h2v2H1zM5 5h2v2H5zM9 5h2v2H9z',
  // A cross.
  fault:
    'M2.6 1.2L6 4.6l3.4-3.4l1.4 1.4L7.4 6l3.4 3.4l-1.4 1.4L6 7.4l-3.4 3.4l-1.4-1.4L4.6 6L1.2 2.6z',
  // An empty and a filled square.
  docked: 'M1.5 1.5h9v9h-9zM3.2 3.2v5.6h5.6V3.2z',
  standby: 'M1.5 1.5h9v9h-9z',
} satisfies Partial<Record<RobotStatus, string>>;
const UNKNOWN = 'M5 2h2v5H5zM5 8.4h2v2H5z';

export function PhaseSign({ phase }: { readonly phase: string | null }) {
  return (
    <svg class="sign" viewBox="0 0 12 12" aria-hidden="true">
      <path d={lookup(SIGNS, phase ?? '') ?? UNKNOWN} fill-rule="evenodd" />
    </svg>
  );
}

/** A phase that may be out of date is marked as the robot's last report. */
export function Phase({ robot }: { readonly robot: RobotView }) {
  const { pad, charging } = robot;
  const isPadDown = useView((view) => lookup(view?.pads, pad ?? '')?.online === false, [pad]);
  const reported = reportedStatusOf(robot);
  // A robot that measures no current reports `charging` until its lease ends, even on a dead pad.
  const phase = reported === 'charging' && charging === null && isPadDown ? 'docked' : reported;
  if (phase !== null && !(isCurrent(robot) && store.live.value.up)) {
    return (
      <span class="phase" data-phase="unknown">
        Last report: {statusLabel(phase)}
      </span>
    );
  }
  const known = phase !== null && Object.hasOwn(SIGNS, phase);
  return (
    <span class="phase" data-phase={known ? phase : 'unknown'}>
      <PhaseSign phase={phase} />
      {statusLabel(phase)}
    </span>
  );
}
