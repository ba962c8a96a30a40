/** Suggested fixes for members' own alarms, matched by their text (docs/run/alarms.md). */
const MENDS: readonly (readonly [words: RegExp, mend: string])[] = [
  // Order matters: this alarm's text also matches a later pattern.
  [
    /old copy of its state/,
    'Do not restore state files from a backup. A pad recovers automatically; take a robot back in with roost member replace (docs/run/failures.md, A lost disk).',
  ],
  [
    /no majority.*each pad serves/,
    'Pads with a controller need no leader. One is elected when more than half of the robots are on and hear each other.',
  ],
  [/no majority/, 'Switch on more than half of the robots, and check that they hear each other.'],
  [
    /lost its state/,
    'It goes on by itself as far as it may; see docs/run/failures.md, A lost disk.',
  ],
  [
    /too few others answer/,
    'Bring it near the others once, and switch on those that are off: it has to get through to most of them.',
  ],
  [
    /stands on the pad without a lease/,
    'Remove what is on the pad. If it is a robot with a flat battery, press "Wake a flat robot" at the pad.',
  ],
  [
    /two leaders in epoch/,
    'Stop the swarm, look for clones and restored state files, then start a new swarm.',
  ],
  [/does not come onto its contacts/, 'Look where the robot is, and at the contacts.'],
  [/waits to try a pad again/, 'Its last turn failed: see its log. It retries automatically.'],
  [/has parked and waits/, 'Let others make room; if it stays, charge it by hand.'],
  [/brings itself no further/, 'Let it go on (resume), or fetch it.'],
  [/no charge flows/, 'Look at contacts, fuse and charger of the pad.'],
  [/gauge does not rise/, "Look at the robot's battery gauge."],
  [/^lifted off the pad/, 'Set it onto a pad, or tell it to go on (resume).'],
  [
    /did not reach .* was called off/,
    'Clear its way. If the trip takes that long, set charging.approachMs.',
  ],
  [
    /and still blocks/,
    'Free the robot or carry it off. No other robot gets the pad until it has left.',
  ],
  [/without a turn/, "If this repeats, switch off the robot's own return to the dock."],
  [/^the battery gauge/, "Check the robot's battery gauge (docs/run/supervision.md)."],
  [/^the dock signal/, "Check the robot's dock sensor."],
  [/cannot dock/, 'Look at the docking aid.'],
  [
    /wire version/,
    'Members of two releases do not hear each other: give all the same one (roost flash; docs/inside/wire.md, Versions).',
  ],
];

const OTHERWISE =
  'Look at it, and at its log; docs/run/alarms.md has more of it, docs/run/not-charging.md what to look at in which order.';

export function mendOf(reason: string): string {
  return MENDS.find(([words]) => words.test(reason))?.[1] ?? OTHERWISE;
}
