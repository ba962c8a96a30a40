/**
 * One record for each alarm and fault that members report. Messages, the monitor and the tables of
 * docs/run/alarms.md are derived from these records.
 *
 * Automations rely on the codes, so a code is never renamed or reused. The texts may change. In
 * them, `{id}` is the member, and `{pad}` is the pad that the alarm is about. Commands use
 * `{padId}`.
 */
import {
  advise,
  commandLine,
  type Fix,
  type FixPart,
  FLASH_ALL,
  partsOf,
  roost,
  UP,
} from './fix.ts';

/** What several alarms have in common. Code that treats them alike selects them with `codesWith`. */
type AlarmTrait =
  /** A link to the other members has failed. */
  | 'link'
  /** The text comes from the owner's program, or describes its error. */
  | 'program'
  /** The member does not vote. */
  | 'voteless'
  /** As after a new card, the member votes again once the swarm has accepted it. */
  | 'new-card'
  /** The robot is on a pad or in its lane without a turn, or may be. */
  | 'on-pad'
  /** The robot can neither drive to a pad nor leave one. */
  | 'stranded'
  /** The robot does not set off for a pad, although it could drive. */
  | 'grounded'
  /** Another robot that stands in the lane causes this alarm too. */
  | 'obstructed'
  /** The last turn failed, because the robot did not reach the contacts. */
  | 'unreached'
  /** The last turn failed, because the robot had a fault on its way. */
  | 'crashed'
  /** The last turn failed, because the battery gained nothing. The pad may be to blame. */
  | 'no-gain'
  /** The last turn failed, and the robot is to blame, because the pad charges others. */
  | 'defect';

export interface AlarmRecord {
  /** A `fault` is critical, and takes its member out of service. */
  readonly severity: 'warning' | 'critical' | 'fault';
  readonly traits?: readonly AlarmTrait[];
  readonly text: string;
  /** The member's own text has numbers or details, so it is shown instead of `text`. */
  readonly isSummary?: true;
  /** When exactly the alarm is raised or cleared. Only the manual shows this. */
  readonly details?: string;
  readonly fix: Fix;
  /** A section of the manual, relative to docs/. */
  readonly see?: string;
}

const ID = '{id}';
const PAD = '{padId}';

const WARNING = { severity: 'warning' } as const;
const DETAILED_WARNING = { severity: 'warning', isSummary: true } as const;
const FAULT = { severity: 'fault', isSummary: true } as const;

const LOST_STATE = {
  fix: advise`For a robot, run ${FLASH_ALL} or ${roost('member replace', ID)}. It can still charge meanwhile. A pad recovers automatically.`,
  see: 'run/troubleshooting.md#a-lost-disk',
} as const;
const LOST_LINK = {
  fix: 'Run `sudo roost doctor` on an affected member to test each link.',
  see: 'run/troubleshooting.md#a-link-is-down',
} as const;
const CHECK_LOG = 'Check {id} and its log.';
const MOVED = roost('release', PAD, ID);
const PUT_ON_PAD = 'To charge it now, put it on a free pad.';

const SWARM = {
  'no-majority': {
    ...WARNING,
    text: '{id} cannot reach a majority of the robots',
    details:
      'Pads with a controller keep working. The monitor shows this only if it keeps the robot from charging.',
    fix: 'Check that more than half of the robots are running and can hear each other.',
  },
  'two-leaders': {
    ...DETAILED_WARNING,
    text: 'Two leaders were elected in one epoch',
    fix: 'Stop the swarm, check for cloned members and restored state files, then start a new swarm.',
    see: 'run/fleet.md#a-new-swarm',
  },
  'state-lost': {
    ...WARNING,
    traits: ['voteless', 'new-card'],
    text: '{id} has no valid stored state, so it cannot vote',
    ...LOST_STATE,
  },
  'state-restored': {
    ...WARNING,
    traits: ['voteless'],
    text: '{id} started from an old copy of its state, such as a restored backup',
    ...LOST_STATE,
    fix: advise`Do not restore state files. ${LOST_STATE.fix}`,
  },
  'state-unverified': {
    ...WARNING,
    traits: ['voteless', 'new-card'],
    text: '{id} cannot vote, because too few original members remain to verify that it is new',
    ...LOST_STATE,
  },
  'not-a-member': {
    severity: 'critical',
    text: '{id} has not been added to the swarm, so it cannot charge',
    details: 'A robot that was removed raises no alarm.',
    fix: advise`Run ${FLASH_ALL} or ${roost('member add', ID)}.`,
  },
  'members-disagree': {
    severity: 'critical',
    text: 'The robots disagree about who belongs to the swarm',
    details:
      'Members were changed while others were switched off. Only pads with guard: controller admit robots.',
    fix: advise`Switch on all robots, and run ${FLASH_ALL} or ${UP}.`,
    see: 'run/fleet.md#when-roost-asks-you-to-confirm-a-repair',
  },
  'join-incomplete': {
    ...WARNING,
    traits: ['voteless', 'new-card'],
    text: '{id} is new, and too few members have answered it',
    fix: '{id} must reach most other members once. Move it closer to them, and start any that are off.',
  },
  'disk-failed': {
    severity: 'critical',
    isSummary: true,
    text: '{id} cannot write to its disk',
    details:
      'A robot still charges until it restarts. A pad finishes the current charge, reports this code as a fault, and admits no other robot.',
    fix: 'Free up space on {id}, or replace its SD card or disk.',
    see: 'run/troubleshooting.md#a-slow-or-failed-disk',
  },
  'disk-slow': {
    ...WARNING,
    text: 'The disk of {id} is very slow',
    details: 'Three saves in a row took more than 2 s each. Robots still charge, but wait longer.',
    fix: 'Replace the SD card of {id}, or stop the program that keeps it busy.',
    see: 'run/troubleshooting.md#a-slow-or-failed-disk',
  },
  'boot-limit': {
    ...WARNING,
    text: '{id} has started over 60,000 times, and the limit is 65,535',
    fix: 'Remove it, and add it again with a new ID.',
  },
  'wire-version-mismatch': {
    ...DETAILED_WARNING,
    text: '{id} is receiving frames from an incompatible release',
    fix: advise`Install the same release on all members with ${FLASH_ALL}.`,
    see: 'inside/wire.md#versions',
  },
  'link-down': {
    ...DETAILED_WARNING,
    traits: ['link'],
    text: 'A redundant link is down, and charging continues over the others',
    ...LOST_LINK,
  },
  'all-links-down': {
    severity: 'critical',
    isSummary: true,
    traits: ['link', 'grounded'],
    text: '{id} has no working link and cannot take part in charging',
    ...LOST_LINK,
  },
} as const satisfies Record<string, AlarmRecord>;

const ROBOT = {
  'battery-critical': {
    severity: 'critical',
    text: '{id} has a critically low battery',
    details:
      'It parks below `criticalBelow`. If it is waiting, `roost release {padId}` ends the current turn. After a failed turn, `roost charge {id}` retries immediately. After a hold, run `roost resume {id}`.',
    fix: 'Charge {id} by hand if it does not get a pad soon.',
  },
  'no-charge': {
    ...WARNING,
    traits: ['no-gain'],
    text: '{id} got no charge on {pad}',
    details:
      'The robot saw neither current nor a gain. It avoids that pad for up to half an hour, or 12 hours while another works. `roost charge {id}` retries immediately.',
    fix: 'Check the contacts, fuse and charger of {pad}, and the contacts of {id}.',
    see: 'run/batteries.md#when-charging-stops',
  },
  'charge-paused': {
    ...WARNING,
    text: '{id} is not charging on {pad} while it reports an alarm',
    details: 'Roost cannot tell whether that alarm is the reason, so it does not blame the pad.',
    fix: 'Unless the alarm of {id} explains this, check the contacts, fuse and charger of {pad}.',
    see: 'run/batteries.md#when-charging-stops',
  },
  'charger-weak': {
    ...WARNING,
    traits: ['no-gain'],
    text: 'The battery level of {id} fell on {pad}, although current flowed',
    fix: 'The charger of {pad} delivers less than {id} uses. Fit a stronger one, or switch consumers off while {id} is docked.',
  },
  'charge-time-wrong': {
    ...DETAILED_WARNING,
    text: 'The charges of {id} do not fit the charging time in the swarm file',
    details: 'The alarm names a better value. The robot keeps using the stated one.',
    fix: 'Check the charger and the battery. If both are in order, correct `charge` under `battery`.',
    see: 'run/batteries.md#state-your-battery',
  },
  'deadline-late': {
    ...DETAILED_WARNING,
    text: '{id} will not reach its battery level by the deadline',
    details:
      'The alarm names the cause, and ends with the request. The robot charges as far as it can.',
    fix: 'Remove that cause, or ask for a lower level or a later time.',
    see: 'run/charging.md#deadlines',
  },
  'battery-worn': {
    ...DETAILED_WARNING,
    text: 'The battery of {id} is full below the level that its job needs',
    details: 'Two charges stopped at the same level. The program still receives `ready`.',
    fix: 'Replace the battery of {id}, recalibrate its gauge, or lower the `need` that its program reports.',
  },
  'gauge-not-rising': {
    ...WARNING,
    traits: ['no-gain'],
    text: 'The battery level of {id} did not rise on {pad}, although current flowed',
    fix: 'The charger of {pad} may deliver no more than {id} uses. If it is strong enough, check the battery gauge of {id}.',
  },
  'gauge-stuck': {
    ...WARNING,
    traits: ['defect'],
    text: 'The battery gauge of {id} does not move, although {pad} charges other robots',
    details: 'The robot gets only short turns, without priority, until its level changes.',
    fix: 'Check the battery gauge of {id}. If it is right, check the contacts of {id}.',
    see: 'run/batteries.md#when-one-robot-fails',
  },
  'contacts-failed': {
    ...WARNING,
    traits: ['defect'],
    text: 'The contacts of {id} take no charge on {pad}, which charges other robots',
    details: 'The robot retries without priority, until it is almost empty.',
    fix: advise`Clean and align the contacts of {id}, and check its fuse. Then run ${roost('charge', ID)}.`,
    see: 'run/batteries.md#when-one-robot-fails',
  },
  'charge-interrupted': {
    ...WARNING,
    text: 'The contacts of {id} keep losing the current on {pad}',
    details:
      'Its charge stopped again after a second docking. It has no priority until a charge succeeds.',
    fix: 'Check that {id} cannot roll off the contacts. If other robots report this too, check {pad}.',
    see: 'run/batteries.md#when-one-robot-fails',
  },
  'dock-missed': {
    ...WARNING,
    traits: ['unreached', 'obstructed'],
    text: '{id} cannot dock at {pad}: it misses the contacts',
    details: 'It missed in three turns of three attempts each.',
    fix: `Check the docking aid and the dock contact of {id}. It retries automatically. ${PUT_ON_PAD}`,
  },
  'dock-crashed': {
    ...DETAILED_WARNING,
    traits: ['crashed'],
    text: '{id} keeps failing on its way to a pad',
    details:
      'An exception, an exit of the program or another fault has ended three approaches. The alarm lasts until the robot docks, even across restarts.',
    fix: advise`Correct the error, which ${roost('logs --output', ID)} shows. {id} retries after a pause, or immediately after a flash or ${roost('charge', ID)}. ${PUT_ON_PAD}`,
  },
  'cannot-make-way': {
    ...WARNING,
    text: '{id} cannot reach its resting place, and may be in the way of other robots',
    details: 'It keeps trying, and still takes its turns.',
    fix: 'Free {id}, and clear its resting place. Its log names the cause.',
    see: 'start/layout.md#when-a-robot-is-in-the-way',
  },
  'wrong-pad': {
    ...DETAILED_WARNING,
    text: '{id} was sent to {pad}, but docked at another pad',
    details: 'The monitor also infers this from contact sensors.',
    fix: 'Check that the two pads are not swapped in the map of {id}, and that each controller has the right ID.',
    see: 'run/supervision.md#docking-out-of-turn',
  },
  'approach-timeout': {
    ...DETAILED_WARNING,
    traits: ['unreached', 'obstructed'],
    text: '{id} did not reach {pad} in time',
    fix: `Clear its path. If the trip really takes that long, increase \`charging.approachMs\`. ${PUT_ON_PAD}`,
    see: 'run/supervision.md#approach-deadlines',
  },
  'blocking-pad': {
    severity: 'critical',
    traits: ['on-pad', 'grounded', 'obstructed'],
    text: '{id} is stuck and is blocking {pad}',
    details: 'No other robot gets the pad until it reports `away`.',
    fix: advise`{id} was told to leave, but has not. Free it, or move it out of the way and run ${MOVED}.`,
  },
  'held-on-pad': {
    severity: 'critical',
    traits: ['on-pad'],
    text: '{id} is on hold or disabled, and blocks {pad}',
    details: 'It was disabled there, started there or was put there, and stands still.',
    fix: advise`Carry {id} out of the way, and run ${MOVED}. If it is safe for {id} to drive, you can instead run ${roost('resume', ID)}.`,
  },
  'may-be-on-pad': {
    severity: 'critical',
    traits: ['on-pad', 'grounded'],
    text: '{id} has charged without a turn, and may be on {pad} or on a cable',
    details: 'It has no dock sensor, so it stands still, and the other robots keep off.',
    fix: advise`If {id} is on a cable away from the pads, or you have carried it out of the way, run ${MOVED}. If it is on a pad, clear its way and run ${roost('release', ID)}, which undocks it.`,
    see: 'run/cables.md#robots-without-a-dock-sensor',
  },
  'docked-out-of-turn': {
    ...WARNING,
    traits: ['on-pad'],
    text: '{id} docked at {pad} out of turn, and was told to leave',
    fix: "If this happens again, disable the robot's own return-to-dock function. With several pads, a robot can stay only if its program names the pad, as with `docked_at()`.",
  },
  'gauge-silent': {
    ...DETAILED_WARNING,
    traits: ['grounded'],
    text: 'The battery gauge of {id} has stopped reporting',
    fix: '{id} stays parked and requests no pad until its battery level is known. Check the sensor, or the program that reads it.',
  },
  'gauge-biased': {
    ...WARNING,
    text: 'The battery gauge of {id} reads too high on the charger, so charging time is estimated',
    details:
      'The reading drops by 40 points or more after a charge. The alarm ends once the charging time is stated, or the robot has found its full level.',
    fix: 'State the charging time in the swarm file, or report the level from a battery monitor.',
    see: 'run/batteries.md#gauges',
  },
  'gauge-erratic': {
    ...WARNING,
    text: 'The battery gauge of {id} is giving erratic readings',
    details: 'They keep jumping by 10 points or more, so Roost notices changes late.',
    fix: "Check the sensor's wiring, or add a capacitor to its input.",
  },
  'gauge-frozen': {
    ...WARNING,
    text: 'The battery gauge of {id} has not changed during a long period of work',
    details: 'That is the time in which it normally drops 30 %, from ten minutes to four hours.',
    fix: 'Check the gauge, or the battery may run out unnoticed.',
  },
  'dock-signal-erratic': {
    ...WARNING,
    text: 'The dock sensor of {id} triggers while the robot is away from the pad',
    fix: 'Check the dock sensor and its wiring.',
  },
} as const satisfies Record<string, AlarmRecord>;

const CONTROLLER = {
  'pad-blocked': {
    ...WARNING,
    text: 'Pad {id} is blocked: something is on its contacts without a lease',
    details: 'It supplies no power and admits no robot, which is critical while robots wait.',
    fix: advise`Clear the pad. If it is a robot with an empty battery, wake it with ${roost('charge', ID)}. If the pad is empty, check its contact sensor and wiring.`,
  },
  'robot-left-on-pad': {
    severity: 'critical',
    isSummary: true,
    text: 'A robot stopped responding during its turn, and may still be on {pad} or in front of it',
    details:
      'This includes a robot in the lane or in a corridor. The other robots wait without a time limit. Without a controller, the leader reports this.',
    fix: advise`Switch that robot on. Or move it out of the way, and run ${roost('release', PAD)} with \`--moved\` and its ID.`,
    see: 'run/supervision.md#a-robot-that-never-left',
  },
  'robot-not-docked': {
    ...WARNING,
    text: 'The robot that was admitted to pad {id} has not docked',
    details:
      'It has had two minutes and reports being docked, or it is two minutes past `approachMs` (30 minutes if unset).',
    fix: 'Check whether the robot is stuck. If it is on the pad, check the contact sensor of {id}.',
  },
  'low-current': {
    ...DETAILED_WARNING,
    text: 'The power is on, but almost no current is flowing',
    details: 'The threshold is `minAmps`, or `minWatts` for a smart plug.',
    fix: "Unless the robot's battery is full, clean the contacts and check the charger.",
  },
} as const satisfies Record<string, AlarmRecord>;

const BOARD = {
  'relay-welded': {
    ...FAULT,
    text: 'The relay does not open',
    details: 'The fault clears after the relay has been open for 10 s.',
    fix: '**Unplug the charger immediately**, because the contacts may be live. Replace the relay and find the cause, such as a short circuit or a missing fuse.',
  },
  'leakage-current': {
    ...FAULT,
    text: 'More than 0.3 A flowed for 2 s with the relay open',
    fix: '**Unplug the charger**, because the relay may be welded. If the reading remains, calibrate the sensor.',
    see: 'start/hardware.md#acs712',
  },
  'relay-not-closing': {
    ...FAULT,
    text: "The relay's feedback shows it open although it was switched on",
    fix: "If the relay clicks, check the feedback wire and contact. Otherwise, check the relay's supply, input and coil.",
  },
  overcurrent: {
    ...FAULT,
    text: "The pad's current exceeded `maxAmps`",
    fix: "Check the contacts and the robot for a short circuit, and check the charger's limit. Set `maxAmps` to 1.5 times the charger's current.",
  },
  'current-sensor-failed': {
    ...FAULT,
    text: 'The current sensor reads 0 V or full scale, or has stopped reporting',
    details: 'On a robot, this is only a warning.',
    fix: "At full scale, check for a short circuit first. Check the sensor's wire and supply, and the firmware. To run without it, remove `current` from the board file.",
  },
  'contact-flapping': {
    ...FAULT,
    text: "The pad's contact opened more than 5 times in 10 s",
    details: 'The fault clears after 10 s without a change.',
    fix: "Clean the contact, and check the robot's position.",
  },
  'board-unavailable': {
    ...FAULT,
    text: 'The board is not responding, or has the wrong firmware',
    fix: 'Check the cable, USB hub and power supply, and compare the port in the swarm file with `ls -l /dev/serial/by-id`. {id} resumes automatically when the board is back.',
    see: 'start/hardware.md#flash-an-arduino',
  },
  'input-unreported': {
    ...FAULT,
    text: 'The board has not reported the level of an input pin',
    fix: 'Flash RoostFirmata again.',
  },
  'dead-man-tripped': {
    ...FAULT,
    text: 'The dead-man switch cut the power or stopped the motors, because Roost sent no heartbeat in time',
    fix: 'If this repeats, check whether the computer is overloaded or swapping, and check its SD card and USB hub.',
  },
  'no-dead-man': {
    ...FAULT,
    text: 'Nothing would switch the pad off if Roost stopped',
    fix: 'Configure a dead-man switch.',
    see: 'start/safety.md#dead-man-switch-on-an-arduino',
  },
  'motor-overcurrent': {
    ...FAULT,
    text: "The robot's motors draw too much current",
    fix: 'Check whether the motors are blocked.',
  },
  'stuck-on-pad': {
    ...FAULT,
    text: 'The dock contact stayed closed while the robot drove backward',
    fix: 'Free the robot.',
  },
  'lifted-off-pad': {
    severity: 'fault',
    text: '{id} was lifted or pushed off its pad',
    fix: advise`Put {id} back on a pad, or run ${roost('resume', ID)}.`,
  },
  'battery-sensor-failed': {
    ...DETAILED_WARNING,
    text: 'The battery sensor is not responding, is out of range, jumps or is stuck',
    fix: "Check the sensor's wiring. {id} parks while its battery level is unknown.",
  },
} as const satisfies Record<string, AlarmRecord>;

const DRIVER = {
  'plug-unavailable': {
    ...FAULT,
    text: 'The smart plug is not responding',
    details: 'While the plug is on, this is only a warning.',
    fix: "Check the plug's power, network and address.",
    see: 'start/smart-plugs.md',
  },
  'plug-tripped': {
    ...FAULT,
    text: 'The plug switched itself off, did not switch on, or ran without its timer',
    fix: "Check the charger and the plug's limits. Roost retries after a pause.",
    see: 'start/smart-plugs.md#when-the-plug-switches-itself-off',
  },
  'plug-error': {
    ...FAULT,
    text: 'The plug reports an error such as overheating, or lacks a feature that Roost needs',
    fix: 'Check the plug.',
  },
  'plug-stuck-on': { ...DETAILED_WARNING, text: 'The plug does not switch off', fix: 'Unplug it.' },
  'program-unavailable': {
    ...FAULT,
    traits: ['program'],
    text: 'Your program has not started, has exited or is not responding',
    fix: CHECK_LOG,
  },
  'program-report-invalid': {
    ...DETAILED_WARNING,
    traits: ['program'],
    text: "A value in your program's reports is invalid or missing",
    details: 'On a pad, this is a fault.',
    fix: 'Correct the program.',
    see: 'reference/program.md#reports',
  },
  'leave-time-too-long': {
    ...FAULT,
    text: 'Your program reports a longer `leaveMs` than the swarm file allows',
    fix: 'Raise `leaveMs` in the swarm file, or lower it in the program.',
  },
  'program-fault': {
    ...FAULT,
    traits: ['program'],
    text: 'Your program reported its own `fault`',
    fix: CHECK_LOG,
  },
  'program-alarm': {
    ...DETAILED_WARNING,
    traits: ['program'],
    text: 'Your program reported its own `alarm`, or its `getClear` handler failed',
    fix: CHECK_LOG,
  },
  'rosbridge-unavailable': {
    ...FAULT,
    text: 'There is no connection to rosbridge',
    fix: 'Check that rosbridge is running at the configured address.',
    see: 'start/ros2.md',
  },
  'docking-unavailable': {
    ...DETAILED_WARNING,
    traits: ['stranded'],
    text: 'A ROS 2 robot has no docking server',
    fix: 'Start the docking server or the base of {id}.',
    see: 'start/ros2.md#requirements',
  },
  'navigation-unavailable': {
    ...DETAILED_WARNING,
    traits: ['stranded'],
    text: 'Nav2 is not running on {id}, or is not active',
    details: 'A docked robot stays, and adds `blocking-pad` if another robot needs the dock.',
    fix: 'Start Nav2 on {id}, and set its initial pose.',
    see: 'reference/ros2.md#when-nav2-is-unavailable',
  },
  'charging-off-dock': {
    ...DETAILED_WARNING,
    traits: ['grounded'],
    text: '{id} may be charging by cable, so Roost does not drive it',
    fix: advise`Unplug {id} when it has enough charge. If it has no cable, run ${roost('release', ID)}, or correct its ROS 2 localization. For a solar panel, set \`charging.offDock: onboard\`.`,
    see: 'run/cables.md',
  },
  'docking-failed': {
    ...DETAILED_WARNING,
    traits: ['obstructed'],
    text: 'Nav2 could not dock the robot',
    fix: `${CHECK_LOG} ${PUT_ON_PAD}`,
  },
  'undocking-failed': {
    ...DETAILED_WARNING,
    traits: ['obstructed'],
    text: 'Nav2 could not leave the pad or reach the `waitingPose`',
    fix: CHECK_LOG,
  },
  'other-fault': { ...FAULT, text: 'A fault was reported without a code', fix: CHECK_LOG },
  'other-alarm': {
    ...DETAILED_WARNING,
    text: 'An alarm was reported without a code',
    fix: CHECK_LOG,
  },
} as const satisfies Record<string, AlarmRecord>;

/** By section of the manual. */
export const ALARM_GROUPS = {
  swarm: SWARM,
  robot: ROBOT,
  pad: CONTROLLER,
  board: BOARD,
  driver: DRIVER,
};

const ALARMS = { ...SWARM, ...ROBOT, ...CONTROLLER, ...BOARD, ...DRIVER };

export type AlarmCode = keyof typeof ALARMS;

export const ALARM_CODES = Object.keys(ALARMS) as readonly AlarmCode[];

/** An alarm or a fault. */
export interface Alarm {
  readonly code: AlarmCode;
  /** For people. A report over a serial radio carries only the first 120 characters. */
  readonly reason: string;
}

/** A code that this release does not know gets the record of `other-alarm`. */
export function alarmRecord(code: string): AlarmRecord {
  return ALARMS[Object.hasOwn(ALARMS, code) ? (code as AlarmCode) : 'other-alarm'];
}

type TraitsOf<Row> = Row extends { readonly traits: readonly (infer Trait)[] } ? Trait : never;

/** The result of `codesWith` as a type, for code that must not load the alarms' texts. */
export type CodeWith<Trait extends AlarmTrait> = {
  [Code in AlarmCode]: [Trait & TraitsOf<(typeof ALARMS)[Code]>] extends [never] ? never : Code;
}[AlarmCode];

/** The codes that have any of these traits. */
export function codesWith(...wanted: AlarmTrait[]): readonly AlarmCode[] {
  return ALARM_CODES.filter((code) =>
    alarmRecord(code).traits?.some((one) => wanted.includes(one)),
  );
}

export function alarmText(code: string, id: string, pad?: string): string {
  return plainText(alarmRecord(code).text, id, pad);
}

/** Adds the robots that may cause an alarm to its text, once. */
export function withBystanders(text: string, resting: readonly string[] = []): string {
  const rest = resting.length === 1 ? 'rests' : 'rest';
  const cause = `; a possible cause: ${resting.join(', ')} ${rest} without having made way`;
  return resting.length === 0 || text.includes(cause) ? text : text + cause;
}

export function alarmFix(code: string, id: string, pad?: string): Fix {
  const { fix, see } = alarmRecord(code);
  return partsOf(see ? advise`${fix} See docs/${see}.` : fix).map((part): FixPart => {
    if (typeof part === 'string') return plainText(part, id, pad);
    if (part.member === undefined) return part;
    const member = part.member === ID ? id : pad;
    const command = roost(part.command, member ?? 'PAD', part.moved && id);
    return member === undefined ? `"${commandLine(command)}" with the ID of the pad` : command;
  });
}

/** Removes a record's Markdown, and fills in the names. A command keeps quotation marks. */
function plainText(template: string, id: string, pad: string | undefined): string {
  const padName = pad === undefined ? 'a pad' : `pad ${pad}`;
  return template
    .replaceAll('**', '')
    .replace(/`([^`]*)`/g, (_, code: string) => (code.includes(' ') ? `"${code}"` : code))
    .replace(/\{id\}|\{pad\}/g, (name) => (name === '{id}' ? id : padName));
}
