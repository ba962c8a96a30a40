/** A fold that watches a virtual swarm through its broker, configured as the monitor's is. */
import { foldOptions } from '../../../monitor/host/new-fold.ts';
import { Ingest } from '../../../monitor/ingest/ingest.ts';
import { groupAlarms } from '../../../monitor/view/alarm-groups.ts';
import { SwarmFold } from '../../../monitor/view/fold.ts';
import type { AlarmView } from '../../../monitor/view/view.ts';
import type { VirtualSwarm } from '../../firmware/member/virtual-swarm.ts';

const TICK_MS = 250;

export class Watcher {
  readonly fold: SwarmFold;
  /** Each time a root alarm appeared (`+id`) or disappeared (`-id`). */
  readonly roots: string[] = [];

  constructor(swarm: VirtualSwarm, { isSnapshot = false } = {}) {
    const { wallMs } = swarm.machine(swarm.members[0]!).platform();
    const fold = new SwarmFold({ ...foldOptions([swarm.config], wallMs()), isSnapshot });
    const ingest = new Ingest({ swarm: swarm.config.swarm });
    this.fold = fold;
    swarm.broker.openLink('monitor', {
      ...{ url: '', clientName: 'monitor', backlogBytes: 0, topics: ingest.topics },
      onUp: () => fold.setBroker(true, null, wallMs()),
      onDown: (reason) => fold.setBroker(false, reason, wallMs()),
      onMessage: (topic, payload, retained) => {
        const message = ingest.take(topic, payload, retained);
        if (message) fold.take(message, wallMs());
      },
    });
    let before: string[] = [];
    const tick = () => {
      swarm.schedule.after(TICK_MS, tick);
      fold.tick(wallMs());
      const now = groupAlarms(fold.allAlarms()).map(({ cause }) => cause.id);
      for (const id of now) if (!before.includes(id)) this.roots.push(`+${id}`);
      for (const id of before) if (!now.includes(id)) this.roots.push(`-${id}`);
      before = now;
    };
    tick();
  }

  get alarms(): string {
    return describeAlarms(this.fold.view().alarms);
  }
}

/** Causes with their effects and advice, and beneath them their consequences. */
export function describeAlarms(alarms: readonly AlarmView[]): string {
  return groupAlarms(alarms)
    .flatMap(({ cause, consequences }) => [
      `${cause.severity}: ${cause.text}`,
      ...(cause.effects ?? []).map((effect) => `  - ${effect}`),
      ...consequences.map(({ text }) => `  > ${text}`),
      `  fix: ${cause.mend}`,
    ])
    .join('\n');
}
