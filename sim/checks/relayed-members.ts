/** L8: a gateway shows a running member as online, and gets a reply to every command. */

import { formatDuration } from '../../src/common/format.ts';
import type { Verb } from '../../src/roles/index.ts';
import type { Host } from '../world/host.ts';
import type { Relayed } from '../world/observer.ts';
import { InformedCheck } from './check.ts';
import { SELF_INFLICTED } from './deliveries.ts';

export class RelayedMembers extends InformedCheck {
  readonly guarantee = 'L8';
  /** By station: when the radio last lost a frame between that member and the gateway. */
  private readonly lostAtMs: number[] = [];

  onLost(from: number, to: number | null, _: Uint8Array, reason: string): void {
    const { station, nowMs } = this.swarm.gateway!.host;
    if (to === null || SELF_INFLICTED.has(reason)) return;
    if (from === station || to === station) this.lostAtMs[from === station ? to : from] = nowMs;
  }

  onRelay(host: Host, news: Relayed): void {
    const { silenceMs } = this.swarm.gateway!.times;
    if (news.what === 'availability' && !news.online && this.calmMs(host) > silenceMs)
      this.fail(
        `the gateway heard nothing for ${formatDuration(silenceMs)} from ${host.name}, which is running and in range`,
      );
  }

  onUnanswered(host: Host, verb: Verb, sinceMs: number): void {
    // After a restart, a member accepts no command until it has verified the gateway.
    if (this.calmMs(host) > host.nowMs - sinceMs + this.deliveries.newsMs)
      this.fail(`${host.name} is running and in range, but did not confirm ${verb}`);
  }

  private calmMs(host: Host): number {
    return Math.min(
      this.deliveries.contactMs([host, this.swarm.gateway!.host], 'in-range'),
      host.nowMs - (this.lostAtMs[host.station] ?? 0),
    );
  }
}
