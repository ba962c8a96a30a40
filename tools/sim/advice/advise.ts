/**
 * Finds the changes that improve a poor outcome. Quick estimates select the size of each change.
 * A change is advised only after a full run with it, which its printed command repeats exactly.
 */
import { ConfigError } from '../../../firmware/index.ts';
import type { ZoneHistory } from '../../../sim/history/index.ts';
import type { Scenario } from '../../../sim/index.ts';
import type { FleetInput } from '../../../sim/report/index.ts';
import { plural } from '../../../src/common/format.ts';
import { ExitError } from '../../cli/errors.ts';
import { rough } from '../pacing.ts';
import { type Plan, planOf, repeatCommand } from '../plan.ts';
import { runPart } from '../run-seed.ts';
import type { ScenarioFlags } from '../scenario-options.ts';
import {
  describeEffect,
  isBetter,
  isNearBest,
  type Measures,
  measure,
  problemsIn,
} from './problems.ts';
import { type Change, type Remedy, remediesFor } from './remedies.ts';

export type Advice = Pick<FleetInput, 'problems' | 'advice' | 'adviceNote'>;

export const NO_ADVICE: Advice = { problems: [], advice: [], adviceNote: '' };

interface Question {
  readonly path: string | null;
  readonly flags: ScenarioFlags;
  readonly plan: Plan;
  /** By zone. */
  readonly histories: readonly ZoneHistory[];
  /** The run ended early, because L4 was violated: charges kept being interrupted. */
  readonly isCutShort: boolean;
  /** The size of the run, in frames heard. */
  readonly deliveries: number;
  readonly onProgress: (label: string, share: number) => void;
}

const MAX_ADVICE = 3;
/** A run of this many deliveries takes about as long as a user wants to wait for all advice. */
const MAX_DELIVERIES = 20_000_000;
const MAX_LISTED_ZONES = 5;

export function advise(question: Question): Advice {
  const zones = question.histories
    .map((history, index) => ({ index, name: history.zone, before: measure(history) }))
    .filter(({ before }) => problemsIn(before).length > 0)
    .sort(
      (a, b) => b.before.ranEmpty - a.before.ranEmpty || a.before.workShare - b.before.workShare,
    );
  const [worst] = zones;
  if (!worst) return NO_ADVICE;
  const isZoned = question.histories.length > 1;
  const problems = zones
    .slice(0, MAX_LISTED_ZONES)
    .flatMap(({ name, before }) =>
      problemsIn(before).map(
        ({ describe }) => `${isZoned ? `in zone ${name}, ` : ''}${describe(before)}`,
      ),
    );
  if (zones.length > MAX_LISTED_ZONES)
    problems.push(`${zones.length} zones in total have a poor outcome`);
  // The zones of a scenario are all alike, and only the first can run alone.
  const zone = question.plan.swarm
    ? worst
    : { index: 0, name: 'z1', before: measure(question.histories[0]!) };
  const found = new Search(question, zone.index, zone.before).run();
  const scope = isZoned ? `; this applies to zone ${zone.name}` : '';
  return { problems, advice: found.advice, adviceNote: found.adviceNote + scope };
}

interface Trial {
  readonly change: Change;
  readonly flags: ScenarioFlags;
  readonly scenario: Scenario;
}

class Search {
  private readonly question: Question;
  private readonly before: Measures;
  private readonly scenario: Scenario;
  /** The user's options, narrowed to one zone. */
  private readonly flags: ScenarioFlags;
  private readonly remedies: readonly Remedy[];

  constructor(question: Question, zone: number, before: Measures) {
    const { plan, flags, histories } = question;
    this.question = question;
    this.before = before;
    this.scenario = plan.swarm?.zones[zone] ?? { ...plan.scenario, zones: 1 };
    const alone = plan.swarm
      ? { set: [...(flags.set ?? []), `zone=${this.scenario.zone}`] }
      : { zones: 1 };
    this.flags = histories.length > 1 ? { ...flags, ...alone } : flags;
    const causes = question.isCutShort ? ['network'] : problemsIn(before).map(({ cause }) => cause);
    this.remedies = remediesFor({
      scenario: this.scenario,
      hasFixedBattery:
        plan.swarm !== undefined ||
        this.scenario.battery?.recording !== undefined ||
        (flags.work !== undefined && flags.charge !== undefined),
      history: histories[zone]!,
      radio: plan.swarm?.radios[zone],
    }).filter(({ cause }) => causes.includes(cause));
  }

  run(): Omit<Advice, 'problems'> {
    const { question, remedies } = this;
    const affordable = Math.floor(
      (MAX_DELIVERIES * question.histories.length) / (1 + question.deliveries),
    );
    const wanted = Math.max(1, Math.min(MAX_ADVICE, affordable));
    const advice: Advice['advice'][number][] = [];
    for (const { change, flags, scenario } of this.candidates()) {
      if (advice.length === wanted) break;
      const after = this.simulate(scenario, 'checking the advice');
      const effect = after && this.effectOf(after);
      if (!effect) continue;
      const command = repeatCommand(question.path, flags, scenario.seed);
      advice.push({ change: change.text, effect, command });
    }
    if (advice.length > 0)
      return { advice, adviceNote: 'each change was simulated separately, with the same seed' };
    const tried = remedies.map(({ name }) => name).join(', ');
    const adviceNote = tried
      ? `these changes were simulated separately, but none clearly helped: ${tried}`
      : 'no setting is known to improve this outcome';
    return { advice, adviceNote };
  }

  /** Null if the change is no improvement. */
  private effectOf(after: Measures): string | null {
    const { before } = this;
    if (!this.question.isCutShort)
      return isBetter(before, after) ? describeEffect(before, after) : null;
    // The runs differ in length, so their totals cannot be compared.
    const isFixed = problemsIn(after).every(({ cause }) => cause !== 'network');
    return isFixed
      ? `the run finishes without violating a guarantee, with ${plural(after.leasesLost, 'lost lease')}`
      : null;
  }

  /** Changes to the network come first, then those that leave the fewest problems. */
  private candidates(): Trial[] {
    const trialsOf = (cause: Remedy['cause']) =>
      this.remedies
        .filter((remedy) => remedy.cause === cause)
        .map(({ steps }) => steps.flatMap((change) => this.trialOf(change) ?? []));
    const capacity = trialsOf('capacity');
    const base = capacity.length === 0 ? null : this.estimate(this.scenario);
    const sized = base ? capacity.flatMap((trials) => this.bestOf(trials, base) ?? []) : [];
    sized.sort((a, b) => problemsIn(a.after).length - problemsIn(b.after).length);
    return [...trialsOf('network').flat(), ...sized];
  }

  /** The smallest step that does about as well as the largest. Null if it is no improvement. */
  private bestOf(trials: readonly Trial[], base: Measures): (Trial & { after: Measures }) | null {
    let [low, high] = [0, trials.length - 1];
    const best = high < 0 ? null : this.estimate(trials[high]!.scenario);
    // If the estimate lacks the run's problems, the case is borderline and the full run decides.
    if (!best || (problemsIn(base).length > 0 && !isBetter(base, best))) return null;
    let after = best;
    while (low < high) {
      const middle = Math.floor((low + high) / 2);
      const found = this.estimate(trials[middle]!.scenario);
      if (found && isNearBest(this.before, found, best)) [high, after] = [middle, found];
      else low = middle + 1;
    }
    return { ...trials[high]!, after };
  }

  /** Null if the change contradicts other settings. */
  private trialOf(change: Change): Trial | null {
    const { pads, set = [] } = change;
    const paths = set.map((text) => text.slice(0, text.indexOf('=') + 1));
    const kept = (this.flags.set ?? []).filter(
      (text) => !paths.some((path) => text.startsWith(path)),
    );
    const flags = { ...this.flags, ...(pads && { pads }), set: [...kept, ...set] };
    try {
      return { change, flags, scenario: planOf(this.question.path, flags, () => {}).scenario };
    } catch (error) {
      if (error instanceof ConfigError || error instanceof ExitError) return null;
      throw error;
    }
  }

  private estimate(scenario: Scenario): Measures | null {
    return this.simulate(rough(scenario), 'looking for advice');
  }

  /** Null if the run violates a guarantee, and so ends early. */
  private simulate(scenario: Scenario, label: string): Measures | null {
    const task = { scenario, given: null, commit: null, command: '', historyMs: scenario.forMs };
    const onProgress = (share: number) => this.question.onProgress(label, share);
    const { result, histories } = runPart(task, scenario.seed, null, onProgress);
    return result.failure ? null : measure(histories[0]!);
  }
}
