/** The battery's part of a robot's panel. */
import { useRef } from 'preact/hooks';
import { isCurrent } from '../../view/members.ts';
import type { RobotView } from '../../view/view.ts';
import type { Access } from '../access.ts';
import type { Store } from '../store.ts';
import { learnedLines, statedLines, suggestedSetting } from './battery-text.ts';
import type { CommandOption } from './command-options.ts';
import { CommandButtons } from './commands.tsx';
import { Fact, PanelFacts } from './facts.tsx';

interface Props {
  readonly robot: RobotView;
  readonly store: Store;
  readonly access: Access;
}

export function BatteryKnowledge({ robot, store, access }: Props) {
  const learned = learnedLines(robot);
  // The button stays after its command has worked, to keep the focus and show the outcome.
  const hasLearned = useRef(false);
  hasLearned.current ||= learned.length > 0;
  const mayCommand = store.commands.value && access.token.value !== null && isCurrent(robot);
  const setting = suggestedSetting(robot);
  return (
    <section class="battery-facts">
      <h3>About the battery</h3>
      <PanelFacts>
        <Lines name="Stated" lines={statedLines(robot)} none="nothing" />
        <Lines name="Learned" lines={learned} none="nothing yet" />
      </PanelFacts>
      {setting !== null && (
        <p class="suggestion">
          The charging time is an estimate. Check it, then{' '}
          <a href="manual/run/batteries.html#state-your-battery">state it</a> for {robot.id} in the
          swarm file: <code>{setting}</code>
        </p>
      )}
      {mayCommand && hasLearned.current && (
        <CommandButtons
          member={robot}
          store={store}
          access={access}
          choices={[relearnCommand(robot)]}
        />
      )}
    </section>
  );
}

function relearnCommand({ id, name = id }: RobotView): CommandOption {
  const does = `${name} forgets what it has learned about its battery, and relearns it during its next charges. Stated values stay.`;
  return ['relearn', { title: 'Forget learned values', button: `Let ${name} relearn`, does }];
}

function Lines({
  name,
  lines,
  none,
}: {
  readonly name: string;
  readonly lines: readonly string[];
  readonly none: string;
}) {
  return (
    <Fact name={name}>
      {lines.length === 0 && <span class="unknown">{none}</span>}
      {lines.map((line) => (
        <p key={line}>{line}</p>
      ))}
    </Fact>
  );
}
