/** The labels of the filter checkboxes and the legend. A name without a label is shown as it is. */

import type { RecordName } from '../../src/runtime/trace.ts';

const EVENTS: Readonly<Record<string, string>> = {
  boot: 'Member started',
  stop: 'Member stopping',
  finished: 'Member stopped',
  request: 'Pad requested',
  waiting: 'Reason for waiting',
  token: 'Token passed',
  mint: 'New token',
  enter: 'Lease acquired',
  renew: 'Lease renewed',
  exit: 'Pad released',
  admit: 'Robot admitted',
  readmit: 'Robot readmitted',
  refuse: 'Admission refused',
  release: 'Lease ended',
  wake: 'Waking a robot',
  service: 'Pad service changed',
  suspect: 'Member suspected offline',
  trust: 'Member back online',
  election: 'Election started',
  leader: 'Leader elected',
  body: 'Robot state changed',
  roster: 'Member list changed',
  alarm: 'Alarm or fault',
  command: 'Command',
  drop: 'Frame dropped',
  persist: 'State saved',
  reboot: 'Boot number changed',
  twin: 'Duplicate ID',
  // The simulator's events.
  lost: 'Transmission lost',
  fault: 'Fault injected',
  heal: 'Fault ended',
  start: 'Process started',
  down: 'Process down',
  freeze: 'Process frozen',
  thaw: 'Process resumed',
  broken: 'Guarantee violated',
} satisfies Partial<Record<RecordName, string>>;

const OUTCOMES: Readonly<Record<string, string>> = {
  received: 'Received',
  'lost: cut': 'Lost: link down',
  'lost: faded': 'Lost: weak signal',
  'lost: deaf': 'Lost: receiver transmitting or off',
  'lost: collision': 'Lost: collision',
  'lost: broken': 'Lost: sender lost power',
  'lost: overrun': 'Lost: receive buffer full',
  'lost: struck': 'Lost: random loss',
  'lost: merged': 'Lost: merged with the next frame',
  'lost: down': 'Lost: receiver not running',
  'lost: too-long': 'Lost: frame too long',
  'lost: queue-full': 'Lost: send queue full',
  'lost: duty-cycle': 'Lost: duty cycle limit',
  'lost: over-budget': 'Lost: no air time left',
  'lost: channel-busy': 'Lost: channel busy',
  'lost: power-off': 'Lost: sender switched off',
  'rejected: replayed': 'Rejected: duplicate or replay',
  'rejected: old-boot': 'Rejected: from an earlier boot',
  'rejected: unproven': 'Rejected: unverified sender',
  'rejected: echo': 'Rejected: own frame',
};

/** Frame types are spelled as in the event log. Members and faults keep their names. */
export function filterLabel(of: string, name: string): string {
  if (of === 'kind') return name.toUpperCase();
  if (of !== 'event' && of !== 'fate') return name;
  const labels = of === 'event' ? EVENTS : OUTCOMES;
  return Object.hasOwn(labels, name) ? labels[name]! : name;
}
