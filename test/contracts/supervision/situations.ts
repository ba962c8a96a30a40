/** The situations of the supervision contract, and the one table of those that a body cannot express. */

export type BodyKind =
  | 'virtual'
  | 'Arduino'
  | 'program'
  | 'Python'
  | 'library'
  | 'ROS 2'
  | 'ROS 2 Humble'
  | 'TurtleBot 4';

export type Situation =
  | 'fault'
  | 'fault while driving'
  | 'senses the pad during a fault'
  | 'refused leave'
  | 'never arrives'
  | 'states its travel time'
  | 'misses'
  | 'set on a pad'
  | 'docks by itself'
  | 'senses a pad without power'
  | 'names its pad'
  | 'wrong level'
  | 'level above 100'
  | 'lost gauge'
  | 'frozen gauge'
  | 'silent gauge'
  | 'dock signal'
  | 'charging signal'
  | 'cable'
  | 'bad field'
  | 'garbage'
  | 'announced pause'
  | 'pause with an alarm'
  | 'reports its job';

const NOT_PARSED = 'Its reports are typed objects that no adapter parses.';

const ROS2 = {
  'fault while driving': 'Its only fault is a lost rosbridge, and Nav2 then drives on.',
  'senses the pad during a fault': 'Without rosbridge no report arrives.',
  'states its travel time': 'The adapter asks Nav2 for no estimate.',
  'pause with an alarm': 'BatteryState has no alarm text, and its health field announces a pause.',
};
const DOCKING_SERVER = {
  ...ROS2,
  'senses a pad without power': 'The adapter detects a pad only by the charge that flows.',
  'dock signal': 'The docking server publishes no dock state.',
};

/** A test runs for a body unless it needs a situation that is listed here. */
export const CANNOT_EXPRESS: Readonly<Record<BodyKind, Partial<Record<Situation, string>>>> = {
  virtual: {
    cable: 'No person can plug in a virtual robot.',
    'level above 100': NOT_PARSED,
    'silent gauge': 'The level is computed, so it is never stale.',
    'bad field': NOT_PARSED,
    garbage: NOT_PARSED,
    'reports its job': 'It has no program that a test could control.',
  },
  Arduino: {
    'never arrives': 'The body ends each approach after drive.approachMs, which makes it a miss.',
    'states its travel time': 'A board has no estimate of its distance.',
    'docks by itself': 'Only Roost drives its motors.',
    'senses the pad during a fault': 'Its fault is a lost board, which reports no contact.',
    'names its pad': 'The dock contact is the same on every pad.',
    'level above 100': 'The body computes the level from volts and amps.',
    'bad field': 'Pins have no fields.',
    garbage: 'Noise on the line needs the emulated chip: see test/hardware/robot/mishaps.ts.',
    'announced pause': 'No pin reports the state of the BMS.',
    'pause with an alarm': 'No pin reports the state of the BMS.',
    'reports its job': 'It has no program.',
  },
  program: {},
  Python: { garbage: 'Only the module can write to the connection.' },
  library: {
    garbage: 'The program shares the process with Roost, and report() throws.',
  },
  'ROS 2': DOCKING_SERVER,
  'ROS 2 Humble': DOCKING_SERVER,
  'TurtleBot 4': { ...ROS2, 'announced pause': 'The base reports neither a status nor a health.' },
};
