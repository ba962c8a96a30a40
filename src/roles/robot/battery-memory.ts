/** Saves what a robot has learned about its battery, for its next incarnation. */
import { Estimator } from '../battery/estimator.ts';
import type { Learned } from '../battery/learned.ts';
import { SETTLE_MS } from '../charging/levels.ts';
import type { Step, View } from '../member/step.ts';
import type { Lookout } from '../queue/lookout.ts';
import type { Cable } from './cable.ts';
import type { ChargeSession } from './charge-session.ts';
import type { LiveSituation } from './live-situation.ts';

interface Parts {
  readonly step: Step;
  readonly situation: View<LiveSituation, 'battery' | 'levels'>;
  readonly cable: View<Cable, 'isSignalTrusted'>;
  readonly session: Pick<ChargeSession, 'takeLearned' | 'forget'>;
  readonly lookout: Pick<Lookout, 'forgetTurns'>;
}

export class BatteryMemory {
  /** The battery as it was last saved, or loaded at the start. */
  saved: { readonly learned: Learned; readonly battery: Estimator } | undefined;
  /** Whether the saved file trusts the signal of a cable. */
  private detectsCable: boolean;
  private readonly parts: Parts;

  constructor(parts: Parts, learned: Learned | undefined) {
    this.parts = parts;
    this.detectsCable = parts.cable.isSignalTrusted;
    if (learned) this.noteSaved(learned);
  }

  /** Saves any news. */
  save(): void {
    const { situation, cable, session } = this.parts;
    const learned = session.takeLearned();
    if (!learned && cable.isSignalTrusted === this.detectsCable) return;
    if (learned) this.noteSaved(learned);
    this.detectsCable = cable.isSignalTrusted;
    this.write(this.saved?.learned ?? situation.battery.learned);
  }

  forget(): void {
    const { situation, session, lookout } = this.parts;
    situation.battery.forget();
    lookout.forgetTurns();
    session.forget();
    this.saved = undefined;
  }

  /** Also clears the file. Its trust in a cable stays, which keeps a plugged-in robot from driving. */
  erase(): void {
    this.forget();
    this.write(new Estimator(null, SETTLE_MS).learned);
  }

  private noteSaved(learned: Learned): void {
    const stated = this.parts.situation.levels.battery;
    this.saved = { learned, battery: new Estimator(null, SETTLE_MS, learned, stated) };
  }

  private write(learned: Learned): void {
    const { detectsCable } = this;
    this.parts.step.emit({ do: 'remember', learned: { ...learned, detectsCable } });
  }
}
