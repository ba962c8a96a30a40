/**
 * Keeps a running member's levels, schedule and names current. They come from the swarm file, which
 * flashing over SSH replaces, or from an update over MQTT, which is kept in the state folder.
 * Whichever arrived last applies.
 */

import { join } from 'node:path';
import { errorMessage } from '../../src/common/format.ts';
import { type MemberIndex, memberId, robotAt } from '../../src/protocol/index.ts';
import { attempt } from '../platform/errors.ts';
import type { Log } from '../platform/log.ts';
import { startInterval, type Timers } from '../platform/timer.ts';
import { sharedId } from '../settings/shared-id.ts';
import type { SwarmConfig } from '../settings/swarm-config.ts';
import type { Disk } from '../store/disk.ts';
import { replaceFile } from '../store/replace-file.ts';
import { describeFileError } from '../store/store-error.ts';
import type { BoardSettings } from '../update/board-info.ts';
import { type Flashed, readFlashed } from '../update/flashed.ts';
import {
  isSettingsUpdate,
  type LiveSettings,
  liveSettingsOf,
  type SettingsUpdate,
  settingsDigest,
} from '../update/live-settings.ts';

export interface MemberSettingsOptions {
  readonly config: SwarmConfig;
  readonly self: MemberIndex;
  /** Loads the swarm file again. Without it, a flashed file takes effect at the next start. */
  readonly reload?: (() => Promise<SwarmConfig>) | undefined;
  readonly disk: Disk;
  readonly timers: Timers;
  readonly log: Pick<Log, 'info' | 'warn'>;
  readonly env?: NodeJS.ProcessEnv;
}

/** Polling needs no signal, which a program that embeds the member might use for itself. */
const POLL_MS = 1000;

/** What a member sees of the settings. */
export type Settings = Omit<MemberSettings, 'share'>;

export class MemberSettings {
  private readonly options: MemberSettingsOptions;
  private readonly fileName: string;
  private readonly listeners = new Set<() => void>();
  private readonly stopPolling: (() => void) | null;
  private flashed: Flashed | null;
  private fromFile: LiveSettings;
  private sharedInFile: string;
  private update: SettingsUpdate | null;
  /** The stamp for which the swarm file was last loaded. */
  private loaded: string | undefined;

  constructor(options: MemberSettingsOptions) {
    const { config, self, disk, timers, reload, env = process.env } = options;
    this.options = options;
    this.fileName = `${sharedId(config, self)}.settings`;
    this.flashed = readFlashed(config.file, disk);
    this.fromFile = liveSettingsOf(config, memberId(config.roster, self));
    this.sharedInFile = sharedDigest(config);
    this.update = this.flashed && this.readUpdate();
    // A member that restarts within its process is given the configuration of the first start.
    if (env.ROOST_CONFIGURATION === this.flashed?.digest) this.loaded = this.flashed?.stamp;
    this.stopPolling =
      this.flashed && reload ? startInterval(timers, () => void this.poll(reload), POLL_MS) : null;
  }

  get current(): LiveSettings {
    return this.override?.settings ?? this.fromFile;
  }

  /** The digest of the flashed configuration, or null if this is not a board. */
  get configuration(): string | null {
    return this.flashed?.digest ?? null;
  }

  /** The digest of the zone's flashed settings. An update over MQTT has only the member's own. */
  get shared(): string | null {
    return this.flashed && !this.override ? this.sharedInFile : null;
  }

  /** The value of `settings` in the health file. */
  get source(): string | undefined {
    if (this.override) return 'mqtt';
    return this.stopPolling ? this.flashed?.digest : undefined;
  }

  /** Undefined if the member takes no settings over MQTT. A visitor's differ from zone to zone. */
  describe(): BoardSettings | undefined {
    const { config, self } = this.options;
    if (this.flashed === null || robotAt(config.roster, self)?.visitor) return undefined;
    const { stamp, fixedDigest: fixed } = this.flashed;
    return { digest: settingsDigest(this.current), stamp, serial: this.update?.serial ?? 0, fixed };
  }

  onChange(listener: () => void): void {
    this.listeners.add(listener);
  }

  /** Also call this when the files belong to another deployment, which the listeners publish. */
  notifyListeners(): void {
    for (const listener of this.listeners) listener();
  }

  /** Saves and applies an authenticated update. Resolves to the reason for a refusal, or null. */
  async accept(update: SettingsUpdate): Promise<string | null> {
    const { config, disk } = this.options;
    const board = this.describe();
    if (update.stamp !== board?.stamp)
      return 'the settings are for another member or an earlier configuration; send them again';
    if (update.serial <= board.serial) {
      const isRepeated = settingsDigest(update.settings) === board.digest;
      return isRepeated ? null : 'the member already has newer settings; send them again';
    }
    try {
      await replaceFile(config.state, this.fileName, Buffer.from(JSON.stringify(update)), disk);
    } catch (error) {
      return describeFileError('save', join(config.state, this.fileName), error);
    }
    this.change(() => {
      this.update = update;
    });
    return null;
  }

  close(): void {
    this.stopPolling?.();
    this.listeners.clear();
  }

  /** For one of several members. Closing the result removes only that member's listeners. */
  share(): Settings {
    const all = this;
    const own: (() => void)[] = [];
    return {
      get current() {
        return all.current;
      },
      get configuration() {
        return all.configuration;
      },
      get shared() {
        return all.shared;
      },
      get source() {
        return all.source;
      },
      describe: () => all.describe(),
      accept: (update) => all.accept(update),
      notifyListeners: () => all.notifyListeners(),
      onChange(listener) {
        own.push(listener);
        all.onChange(listener);
      },
      close() {
        for (const listener of own) all.listeners.delete(listener);
      },
    };
  }

  private get override(): SettingsUpdate | null {
    return this.update?.stamp === this.flashed?.stamp ? this.update : null;
  }

  private async poll(reload: () => Promise<SwarmConfig>): Promise<void> {
    const { config, self, disk, log } = this.options;
    const flashed = readFlashed(config.file, disk);
    if (flashed === null || flashed.stamp === this.loaded) return;
    this.loaded = flashed.stamp;
    try {
      const reloaded = await reload();
      const fromFile = liveSettingsOf(reloaded, memberId(config.roster, self));
      this.change(() => {
        this.flashed = flashed;
        this.fromFile = fromFile;
        this.sharedInFile = sharedDigest(reloaded);
      });
    } catch (error) {
      log.warn(`settings: keeping the previous ones: ${errorMessage(error)}`);
    }
  }

  private change(assign: () => void): void {
    const before = settingsDigest(this.current);
    assign();
    if (settingsDigest(this.current) !== before)
      this.options.log.info('settings: applied new levels, schedule or names');
    this.notifyListeners();
  }

  private readUpdate(): SettingsUpdate | null {
    const { config, disk, log } = this.options;
    const path = join(config.state, this.fileName);
    if (!disk.exists(path)) return null;
    const update: unknown = attempt(() => JSON.parse(disk.read(path).toString()));
    if (isSettingsUpdate(update)) return update;
    log.warn(
      `${path} is damaged, so the board's swarm file applies; run roost flash --all --ota again`,
    );
    return null;
  }
}

/** No member has an empty ID, so no robot's own levels apply. */
function sharedDigest(config: SwarmConfig): string {
  return settingsDigest(liveSettingsOf(config, ''));
}
