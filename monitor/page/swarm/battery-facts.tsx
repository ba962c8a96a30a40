/** The battery's part of a robot's panel. */
import { formatDuration } from '../../view/format.ts';
import { statusOf } from '../../view/members.ts';
import type { RobotView } from '../../view/view.ts';
import type { Store } from '../store.ts';
import { learnedLines, statedLines, suggestedSetting } from './battery-text.ts';
import { Fact, PanelFacts } from './facts.tsx';

export function ChargeEnd({ robot, store }: { readonly robot: RobotView; readonly store: Store }) {
  if (statusOf(robot) !== 'charging' || robot.standby) return null;
  const leftMs = (robot.chargeEndsAtMs ?? 0) - store.nowMs.value;
  const isKnown = leftMs > 0 && store.live.value.up;
  return (
    <Fact name="Charge ends">
      {isKnown ? `in about ${formatDuration(leftMs)}` : <span class="unknown">unknown</span>}
    </Fact>
  );
}

export function BatteryKnowledge({ robot }: { readonly robot: RobotView }) {
  const setting = suggestedSetting(robot);
  return (
    <section class="battery-facts">
      <h3>About the battery</h3>
      <PanelFacts>
        <Lines name="Stated" lines={statedLines(robot)} none="nothing" />
        <Lines name="Learned" lines={learnedLines(robot)} none="nothing yet" />
      </PanelFacts>
      {setting !== null && (
        <p class="suggestion">
          The charging time is an estimate. Check it, then{' '}
          <a href="manual/run/batteries.html#state-your-battery">state it</a> for {robot.id} in the
          swarm file: <code>{setting}</code>
        </p>
      )}
    </section>
  );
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
