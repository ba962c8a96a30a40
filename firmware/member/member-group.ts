/** What the members of one process share, because a computer has it only once. */

import { memberId } from '../../src/protocol/index.ts';
import { realTimeline } from '../platform/timeline.ts';
import type { RadioGroup } from '../radio/transport.ts';
import { openServiceOutputs } from '../service/member-service.ts';
import { SharedService } from '../service/shared-service.ts';
import { MemberSettings, type MemberSettingsOptions, type Settings } from './member-settings.ts';
import { systemPlatform } from './platform.ts';

type HostOptions = Pick<MemberSettingsOptions, 'config' | 'self' | 'reload' | 'log'>;

/** It outlives its members, because each of them may stop or restart while the others run. */
export class MemberGroup implements RadioGroup {
  readonly ids: readonly string[];
  readonly timeline: ReturnType<typeof realTimeline>;
  readonly service: SharedService;
  private readonly settings: MemberSettings;

  /** `host` is the member after which the board is named, and `pads` are the others. */
  constructor(host: HostOptions, pads: readonly string[]) {
    const { config, self, log } = host;
    const { clock, timers, disk } = systemPlatform();
    this.ids = [memberId(config.roster, self), ...pads];
    this.timeline = realTimeline(clock, timers);
    this.service = new SharedService(this.ids, openServiceOutputs(process.env, log));
    this.settings = new MemberSettings({ ...host, disk, timers });
  }

  /** Updates over MQTT reach only the host, so all members follow its settings. */
  openSettings(): Settings {
    return this.settings.share();
  }

  close(): void {
    this.settings.close();
    this.timeline.close();
  }
}
