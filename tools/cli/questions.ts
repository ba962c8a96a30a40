/** The questions that commands ask, and the options that answer them in advance. */

/** Roost cannot check these physical facts, so each has an option that names its robots. */
export const FACT_OPTIONS = {
  switchedOff: '--switched-off',
  erased: '--erased',
  withoutTurn: '--without-turn',
  wheelsRaised: '--wheels-raised',
  docked: '--docked',
} as const;

type PhysicalFact = keyof typeof FACT_OPTIONS;

/** The IDs of the robots of which each fact is true. */
export type PhysicalFacts = { readonly [Fact in PhysicalFact]?: readonly string[] | undefined };

export interface Question {
  readonly statement: string;
  /** What a yes states. `--yes` answers only a question without facts. */
  readonly facts?: PhysicalFacts;
}

export interface Answers extends PhysicalFacts {
  readonly yes?: boolean | undefined;
}

/** Resolves to false if the owner declines, or cannot be asked. */
export type Confirm = (question: Question) => Promise<boolean>;

export function isAnswered(question: Question, answers: Answers): boolean {
  const facts = factsOf(question);
  if (facts.length === 0) return answers.yes === true;
  return facts.every(([fact, ids]) => ids.every((id) => answers[fact]?.includes(id)));
}

/** The error for a question that was not answered with yes. */
export function unconfirmedText(question: Question): string {
  const options = factsOf(question).map(([fact, ids]) => `${FACT_OPTIONS[fact]} ${ids.join()}`);
  return `not confirmed: ${question.statement}. To confirm, add ${options.join(' ') || '--yes'}`;
}

function factsOf({ facts = {} }: Question): [PhysicalFact, readonly string[]][] {
  return (Object.keys(FACT_OPTIONS) as PhysicalFact[]).flatMap((fact) => {
    const ids = facts[fact] ?? [];
    return ids.length === 0 ? [] : [[fact, ids]];
  });
}
