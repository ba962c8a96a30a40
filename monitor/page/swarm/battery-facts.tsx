/** The battery's part of a robot's panel. */

import { useRef } from 'preact/hooks';
import { formatWholeSeconds } from '../../view/format.ts';
import { isCurrent } from '../../view/members.ts';
import type { RobotView } from '../../view/view.ts';
import { access } from '../access.ts';
import { store } from '../store.ts';
import type { CommandOption } from './command-options.ts';
import { CommandButtons } from './commands.tsx';
import { Fact, PanelFacts } from './facts.tsx';

export function BatteryKnowledge({ robot }: { readonly robot: RobotView }) {
  const learned = learnedLines(robot);
  // The button stays after its command has worked, to keep the focus and show the outcome.
  const hasLearned = useRef(false);
  hasLearned.current ||= learned.length > 0;
  const mayCommand = store.commands.value && access.hasToken.value && isCurrent(robot);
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
        <CommandButtons member={robot} choices={[relearnCommand(robot)]} />
      )}
    </section>
  );
}

function relearnCommand({ id, name = id }: RobotView): CommandOption {
  const does = `${name} forgets what it has learned about its battery, and relearns it during its next charges. Stated values stay.`;
  return ['relearn', { title: 'Forget learned values', button: `Let ${name} relearn`, does }];
}

interface LinesProps {
  readonly name: string;
  readonly lines: readonly string[];
  readonly none: string;
}

function Lines({ name, lines, none }: LinesProps) {
  return (
    <Fact name={name}>
      {lines.length === 0 && <span class="unknown">{none}</span>}
      {lines.map((line) => (
        <p key={line}>{line}</p>
      ))}
    </Fact>
  );
}

const GAUGES = { voltage: 'Voltage gauge', fuel: 'Fuel gauge' } as const;

const duration = (seconds: number) => formatWholeSeconds(1000 * seconds);
const present = (lines: readonly unknown[]) => lines.filter((line) => typeof line === 'string');

/** What is stated and learned about a robot's battery, in plain words. */
function statedLines({ batteryFacts = {} }: RobotView): string[] {
  const { gauge, gaugeFrom, statedChargeSeconds } = batteryFacts;
  return present([
    gauge && gaugeFrom === 'file' && GAUGES[gauge],
    gauge && gaugeFrom === 'body' && `${GAUGES[gauge]} (reported by the robot)`,
    statedChargeSeconds && `Charges from empty in ${duration(statedChargeSeconds)}`,
  ]);
}

function learnedLines({ batteryFacts = {}, runSeconds, chargeSeconds }: RobotView): string[] {
  const { gauge, gaugeFrom, statedChargeSeconds, estimatedChargeSeconds, fullPercent } =
    batteryFacts;
  // Unless a fuel gauge has measured it, `chargeSeconds` may only repeat the stated time.
  const isMeasured = !statedChargeSeconds || (gauge === 'fuel' && runSeconds);
  const learnedSeconds =
    (gauge !== 'fuel' && estimatedChargeSeconds) || (isMeasured && chargeSeconds);
  return present([
    gauge && gaugeFrom === 'learned' && GAUGES[gauge],
    learnedSeconds && `Charges from empty in ${duration(learnedSeconds)}`,
    runSeconds && `Runs for ${duration(runSeconds)} when full`,
    fullPercent && `Full at ${Math.round(fullPercent)} %`,
  ]);
}

/** The swarm file's line for a robot that times its charges by an estimate; otherwise null. */
function suggestedSetting({ batteryFacts = {} }: RobotView): string | null {
  const { gauge, statedChargeSeconds, estimatedChargeSeconds } = batteryFacts;
  if (gauge !== 'voltage' || statedChargeSeconds || !estimatedChargeSeconds) return null;
  const minutes = Math.max(1, Math.floor(estimatedChargeSeconds / 60));
  return `battery: { gauge: voltage, charge: ${minutes}m, measured: true }`;
}
