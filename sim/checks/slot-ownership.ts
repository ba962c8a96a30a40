/**
 * S5 for identical robots: every frame from a slot comes from the disk that the slot was granted
 * to. Two disks therefore never vote from one slot, in any epoch.
 */
import type { Message } from '../../src/protocol/index.ts';
import type { Frame } from '../../src/wire/frame.ts';
import type { Host } from '../world/host.ts';
import type { Swarm } from '../world/swarm.ts';
import type { Check } from './check.ts';

export class SlotOwnership implements Check {
  readonly guarantee = 'S5';
  private readonly swarm: Swarm;
  /** By slot: the first host that sent from it, and that host's disk. */
  private readonly owners = new Map<number, { readonly name: string; readonly disk: number }>();

  constructor(swarm: Swarm) {
    this.swarm = swarm;
  }

  onSay({ name, isRobot, slots }: Host, { kind }: Message, { source }: Frame): void {
    if (!isRobot || !slots) return;
    const { disk } = slots;
    const owner = this.owners.get(source);
    if (!owner) this.owners.set(source, { name, disk });
    else if (owner.disk !== disk)
      this.swarm.fail(
        'S5',
        `${name} sent ${kind.toUpperCase()} from slot ${source + 1}, which was assigned to a different disk (on ${owner.name})`,
      );
  }
}
