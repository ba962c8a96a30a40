/** Speaks the program protocol for a `MotorDriver`: follows the steps of the member's docking rules. */

import { isDeepStrictEqual } from 'node:util';
import type {
  BadField,
  LibraryOrder,
  ProgramFields,
  RobotFields,
} from '../../hardware/program/messages.ts';
import { truncateText } from '../../hardware/program/report-text.ts';
import { Reported } from '../../hardware/program/reported.ts';
import type {
  DockState,
  MoveResult,
  ProgramException,
  Step,
  StepReport,
} from '../../src/roles/index.ts';
import type { Lane } from './lane.ts';
import { fullReport } from './reports.ts';
import { countIn, type SavedText } from './saved-text.ts';
import { Session, type SessionPorts } from './session.ts';

export interface StepPorts extends SessionPorts {
  readonly setbacks: SavedText;
}

interface Driver {
  readonly lane: Lane;
  readonly hasContacts: boolean;
  /** Resolves once the motors have stopped after any move, with the result of that move. */
  perform(order: LibraryOrder): Promise<MoveResult | null>;
  /** Resolves after a round of readings that has not begun yet. */
  readSensors(): Promise<void>;
  isAtRest(): boolean;
}

const DEFECTS = [TypeError, ReferenceError, RangeError, SyntaxError];

export class StepSession extends Session<LibraryOrder> {
  /** What follows from the last move, unless the rules or the program have corrected that. */
  place: DockState = 'away';
  private readonly driver: Driver;
  private readonly ports: StepPorts;
  private readonly reported = new Reported<RobotFields>();
  private order: LibraryOrder = { do: 'stop' };
  private isMoving = false;
  private done: Pick<StepReport, 'step' | 'result'> = { step: 0, result: null };
  private contacts: boolean | null = null;
  private setbacks: number;
  private laneQuestion: Step['lane'] = null;
  private laneReading: Promise<void> = Promise.resolve();
  private inLane: boolean | null = null;
  private exception: ProgramException | undefined;

  constructor(driver: Driver, ports: StepPorts) {
    super(ports.write);
    this.driver = driver;
    this.ports = ports;
    this.setbacks = countIn(ports.setbacks);
  }

  hear({ place, ...values }: RobotFields, bad: readonly BadField[] = []): void {
    const known: RobotFields = this.reported.values;
    // Most readings repeat the last one.
    const isKnown = Object.entries(values).every(
      ([key, value]) => Reflect.get(known, key) === value,
    );
    if (isKnown && !place && bad.length + this.reported.badFields.length === 0) return;
    const pad = place === 'away' && this.reported.values.pad ? { pad: null } : {};
    this.reported.update({ ...values, ...pad }, bad, this.ports.clock.nowMs());
    this.place = place ?? this.place;
    this.report();
  }

  noteContacts(contacts: boolean | null): void {
    if (contacts === this.contacts) return;
    this.contacts = contacts;
    this.report();
  }

  noteException(text: string, error: unknown): void {
    const count = (this.exception?.count ?? 0) + 1;
    const isDefect = DEFECTS.some((kind) => error instanceof kind);
    this.exception = { count, text: truncateText(text), isDefect };
    this.report();
  }

  /** Runs in each round of readings, after the contacts. */
  senseLane(): Promise<void> {
    if (this.laneQuestion !== null) this.laneReading = this.askLane();
    return this.laneReading;
  }

  obey(order: LibraryOrder): void {
    // A repeated command may have crossed the result of its move.
    const isRepeated = isDeepStrictEqual(order, this.order) && (order.roostStep || this.isMoving);
    if (order.do === 'report' && !order.roostStep) this.report({ isAsked: true });
    else if (!isRepeated) this.begin(order);
  }

  end(): void {
    this.obey({ do: 'stop' });
  }

  private begin(order: LibraryOrder): void {
    const { roostStep: step } = order;
    this.order = order;
    this.laneQuestion = this.inLane = null;
    this.isMoving = order.do === 'approach' || order.do === 'leave';
    if (step) this.keep(step);
    if (this.isMoving) this.hear({ place: order.do === 'approach' ? 'approaching' : 'leaving' });
    void this.complete(order);
  }

  protected state(): ProgramFields {
    const { driver, contacts, inLane, setbacks, exception } = this;
    const docked = driver.hasContacts ? 'isDocked' : null;
    return {
      ...fullReport(this.reported, this.ports.clock.nowMs()),
      place: this.place,
      roostMoves: {
        ...this.done,
        names: { dock: 'driveTo', undock: 'backOff', docked },
        contacts,
        trustsContacts: false,
        lane: driver.lane.state,
        inLane,
        setbacks,
        exception,
      },
    };
  }

  private keep({ place, setbacks, verdict }: Step): void {
    if (verdict !== null) this.driver.lane.noteVerdict(verdict);
    if (setbacks !== this.setbacks) this.ports.setbacks.save(`${setbacks}`);
    this.setbacks = setbacks;
    if (place !== this.place) this.hear({ place });
  }

  private async complete(order: LibraryOrder): Promise<void> {
    const { driver } = this;
    const result = await driver.perform(order);
    if (order !== this.order) return;
    this.laneQuestion = order.roostStep?.lane ?? null;
    if (driver.hasContacts || this.laneQuestion) await driver.readSensors();
    await this.laneReading;
    if (order !== this.order) return;
    this.isMoving = false;
    this.done = { step: order.roostStep?.id ?? 0, result };
    const goal = order.do === 'approach' ? 'docked' : 'away';
    if (result?.failure === null) this.hear({ place: goal });
    else this.report();
  }

  private async askLane(): Promise<void> {
    const { driver, order } = this;
    if (this.laneQuestion === 'check') this.laneQuestion = null;
    const wasAtRest = driver.isAtRest();
    const answer = await driver.lane.read();
    if (order !== this.order) return;
    this.inLane = answer || (wasAtRest && driver.isAtRest() ? answer : null);
    this.report();
  }
}
