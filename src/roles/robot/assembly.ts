/**
 * Builds a robot's parts from the bottom up. Each part gets only earlier ones, so calls go one way,
 * and its `Parts` type lists what it may use of them.
 */

import {
  type Durable,
  type KeptCharge,
  Member,
  type MemberConfig,
  type Message,
  notesOf,
} from '../../protocol/index.ts';
import { ActiveAlarms } from '../active-alarms.ts';
import { BatteryAlarms } from '../battery/battery-alarms.ts';
import { Estimator } from '../battery/estimator.ts';
import type { Learned } from '../battery/learned.ts';
import type { BodyReport } from '../body.ts';
import { type ChargingSettings, SETTLE_MS } from '../charging/levels.ts';
import { MembershipAlarm } from '../member/membership-alarm.ts';
import type { Step } from '../member/step.ts';
import { Claims } from '../queue/claims.ts';
import { HintSender } from '../queue/hints.ts';
import { Lookout } from '../queue/lookout.ts';
import { OverheardQueues } from '../queue/overheard-queues.ts';
import { WaitStatus } from '../queue/wait-status.ts';
import { RequestBook } from '../requests/request-book.ts';
import { Announcer } from './announcer.ts';
import { BatteryMemory } from './battery-memory.ts';
import { Bystanders } from './bystanders.ts';
import { Cable } from './cable.ts';
import { ChargeSession } from './charge-session.ts';
import { CorridorRoute } from './corridor-route.ts';
import { CurrentState } from './current-state.ts';
import { DemandRecord } from './demand.ts';
import { DockDoubt } from './dock-doubt.ts';
import { DockingAlarms } from './docking-alarms.ts';
import { Hold } from './hold.ts';
import { Inquiry } from './inquiry.ts';
import { LiveSituation } from './live-situation.ts';
import { Occupancy } from './occupancy.ts';
import { Overhearing } from './overhearing.ts';
import { Parking } from './parking.ts';
import { Perception } from './perception.ts';
import { ProtocolPort } from './protocol-port.ts';
import { Pursuit } from './pursuit.ts';
import { RobotMotion } from './robot-motion.ts';
import { RobotStateMachine } from './robot-state-machine.ts';
import { Sensors } from './sensors.ts';
import { Stranding } from './stranding.ts';
import { TurnRecord } from './turn-record.ts';
import { Way } from './way.ts';

/** Time for the token to reach a robot that is already on a free pad. */
const CLAIM_BEATS = 8;

interface Start {
  readonly config: MemberConfig;
  readonly durable: Durable;
  readonly seed: number;
  readonly charging: ChargingSettings;
  readonly report: BodyReport;
  readonly learned: Learned | undefined;
}

export interface Assembly extends Knowledge, MovingParts, AnnouncingParts {
  readonly perception: Perception;
  readonly overhearing: Overhearing;
  readonly announcer: Announcer;
  readonly machine: RobotStateMachine;
  readonly pursuit: Pursuit;
}

export function assembleRobot(step: Step, start: Start): Assembly {
  const known = withKnowledge(basicsOf(step, start), start);
  const parts = { ...known, ...movingParts(known, start), ...announcingParts(known, start) };
  const graceMs = Math.max(known.situation.settleMs, CLAIM_BEATS * start.config.timing.beatMs);
  const perception = new Perception(parts);
  const overhearing = new Overhearing(parts);
  const announcer = new Announcer(parts);
  const port = new ProtocolPort({ ...parts, overhearing });
  const stranding = new Stranding({ ...parts, graceMs });
  const inquiry = new Inquiry({ ...parts, perception });
  const machine = new RobotStateMachine({ ...parts, port, stranding, inquiry, announcer, graceMs });
  return { ...parts, perception, overhearing, announcer, machine, pursuit: new Pursuit(parts) };
}

interface Basics {
  readonly step: Step;
  readonly parking: Parking;
  readonly demand: DemandRecord;
  readonly estimator: Estimator;
  readonly sensors: Sensors;
  readonly config: MemberConfig;
  readonly member: Member;
  readonly queues: OverheardQueues;
  readonly claims: Claims;
  readonly keptCharge: KeptCharge | null;
  readonly book: RequestBook;
  readonly hold: Hold;
  readonly current: CurrentState;
  readonly record: TurnRecord;
  readonly cable: Cable;
  readonly occupancy: Occupancy;
  readonly lookout: Lookout;
  readonly alarms: ActiveAlarms;
}

/** The sensors, the protocol, and the records that depend only on these. */
function basicsOf(step: Step, { config, durable, seed, charging, report, learned }: Start): Basics {
  const { parked = false, charge, requests } = notesOf(durable);
  const { settleMs = SETTLE_MS } = charging;
  const parking = new Parking(parked);
  const demand = new DemandRecord();
  const estimator = new Estimator(report.batteryPercent, settleMs, learned, charging.battery);
  const sensors = new Sensors(report, settleMs, estimator, parking);
  const liveConfig = {
    ...config,
    // A getter, read whenever a departure is planned, because the body may update its estimate.
    get undockMs(): number {
      return sensors.filtered.leaveMs ?? config.undockMs;
    },
  };
  const member = new Member(liveConfig, durable, seed);
  const queues = new OverheardQueues(member, config);
  const claims = new Claims(member, settleMs);
  const keptCharge = charge && config.roster.pads[charge.pad] ? charge : null;
  return {
    step,
    parking,
    demand,
    estimator,
    sensors,
    config: liveConfig,
    member,
    queues,
    claims,
    keptCharge,
    book: new RequestBook(step, requests),
    hold: new Hold(notesOf(durable)),
    current: new CurrentState(step, sensors),
    record: new TurnRecord(estimator, demand),
    cable: new Cable(estimator, charging, learned?.detectsCable ?? false),
    occupancy: new Occupancy(member, keptCharge?.pad ?? null),
    lookout: new Lookout(member, queues, settleMs, claims),
    alarms: new ActiveAlarms(config, (output) => step.emit(output)),
  };
}

interface Knowledge extends Basics {
  readonly situation: LiveSituation;
  readonly session: ChargeSession;
  readonly doubt: DockDoubt;
  readonly memory: BatteryMemory;
  readonly dockingAlarms: DockingAlarms;
}

/** Adds what the robot concludes from them. That completes the facts for its guards. */
function withKnowledge(basics: Basics, { durable, charging, learned }: Start): Knowledge {
  const { mayBeDocked = false, dockCrashes = 0 } = notesOf(durable);
  const { member, cable, hold, lookout, alarms } = basics;
  const situation = new LiveSituation(basics, charging);
  const session = new ChargeSession({ ...basics, situation, failures: lookout.failures });
  const doubt = new DockDoubt({ member, situation, cable, hold }, mayBeDocked);
  return {
    ...basics,
    situation,
    session,
    doubt,
    memory: new BatteryMemory({ ...basics, situation, session }, learned),
    dockingAlarms: new DockingAlarms(alarms, situation, dockCrashes),
  };
}

interface MovingParts {
  readonly route: CorridorRoute;
  readonly way: Way;
  readonly motion: RobotMotion;
}

/** A command reaches the body through `motion`, `route` and `way`. */
function movingParts(known: Knowledge, { config, charging }: Start): MovingParts {
  const route = new CorridorRoute(config.roster, known.sensors);
  const way = new Way(known, charging.pads?.[0] ?? 0);
  return { route, way, motion: new RobotMotion({ ...known, route, way }, charging.approachMs) };
}

interface AnnouncingParts {
  readonly hints: HintSender;
  readonly bystanders: Bystanders;
  readonly batteryAlarms: BatteryAlarms;
  readonly membershipAlarm: MembershipAlarm;
  readonly waitStatus: WaitStatus;
}

function announcingParts(known: Knowledge, { config }: Start): AnnouncingParts {
  const { step, member, queues, estimator, alarms } = known;
  const { settleMs } = known.situation;
  const sendHint = (message: Message): void => {
    queues.sent(message, step.nowMs);
    step.emit({ do: 'send', message, durable: false, air: true, self: false });
  };
  return {
    hints: new HintSender(member, settleMs, sendHint),
    bystanders: new Bystanders(member, sendHint),
    batteryAlarms: new BatteryAlarms(estimator, alarms, settleMs),
    membershipAlarm: new MembershipAlarm(member, alarms),
    waitStatus: new WaitStatus(member, config.timing, (wait) =>
      step.emit({ do: 'role-event', event: { event: 'waiting', ...wait } }),
    ),
  };
}
