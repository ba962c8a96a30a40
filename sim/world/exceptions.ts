/** The cases in which a check lets a run continue. docs/inside/simulator.md lists the same names. */

export const EXCEPTIONS = {
  'placed-or-released': 'S10: a robot came without a turn, and could not report that',
  'false-statement':
    'S10: a person declared a robot moved that was still in the way, and it could not object',
  'false-place': 'S10: a robot reported a false place',
  'record-lost': "S10: the pad's records were destroyed or out of reach",
  'no-dock-signal': 'S10: a robot was put on the pad, and its program cannot detect that',
  'released-lease': 'S1: a person declared a running robot moved, and the pad could not hear it',
  'split-swarm': 'S1: separately repaired robots each admitted one to a pad without a controller',
  'admitted-in-place': 'S1: a pad admitted the robot that was already on its contacts',
  'only-voter-restored': 'S2: the only voting robot repeated an epoch after a backup was restored',
  'disk-forgotten': 'S5: a lost disk passed as new, because most witnesses had no record of it',
  'hold-not-saved': 'S6: a restart lost a hold that was still waiting for the disk',
  'erratic-signal': 'S8: a robot was sent to a pad whose occupant distrusted its own dock signal',
  'slow-charger': 'S9: a robot drove on its cable after the charger had slowed down',
  'drives-unaware':
    'S9: a disabled body drove off by itself, and its program could not detect that',
  'stop-restored': 'L1: a backup brought back a hold or parking without an alarm',
  'docked-unaware': 'L1: a robot was owed no turn, because it was at a pad without knowing that',
  'charges-off-pad': 'L1: the time limit waited for a robot that only remembered being docked',
  'left-charged': 'L1: a robot was owed no turn, because it had left a pad with enough charge',
  'charges-without-lease':
    'L3: the time limit began again, because a robot charged without a lease',
  'already-charged': 'L3: no robot was admitted, because each was busy or already charged',
  'gauge-reads-high': 'L4: a top-up was not resumed, because the gauge hid a low battery',
  'formula-reads-high':
    "L4: a charge ended early, because the reading under load met the job's need",
  'hidden-slowdown': 'L4: a timed charge fell short, because a voltage hid that the charger slowed',
  'blocks-unaware': 'L5: a robot blocked a pad without an alarm, because it could not know that',
  'awaits-the-hub': 'L7: no turn was owed, because only the absent hub could take a statement',
  'jammed-on-its-way': "L7: a robot waited for an empty pad until a jammed robot's deadline",
} as const;

export type ExceptionName = keyof typeof EXCEPTIONS;
export type ExceptionCounts = Readonly<Record<ExceptionName, number>>;

export const EXCEPTION_NAMES = Object.keys(EXCEPTIONS) as ExceptionName[];
