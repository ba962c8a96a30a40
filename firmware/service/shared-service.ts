/**
 * Presents several members of one process as one service. Each member reports as if it were alone,
 * and systemd and the health file see the worst of their reports.
 */

import type { HealthFile, ServiceHealth } from './health-file.ts';
import type { Notifier } from './notify.ts';

/** Where a member's service reports. */
export interface ServiceOutputs {
  readonly notifier: Notifier | null;
  readonly file: HealthFile | null;
}

interface Report {
  health: ServiceHealth;
  status: string;
  hasFed: boolean;
  stoppingMs: number | null;
}

export class SharedService {
  private readonly ids: readonly string[];
  private readonly outputs: ServiceOutputs;
  /** Of the members that are running. */
  private readonly reports = new Map<string, Report>();
  /** The members that have neither run nor failed yet. */
  private readonly starting: Set<string>;
  private isReady = false;

  /** The first of `ids` names the service. */
  constructor(ids: readonly string[], outputs: ServiceOutputs) {
    this.ids = ids;
    this.outputs = outputs;
    this.starting = new Set(ids);
  }

  /** A member counts as running from its first write until it closes the file. */
  outputsOf(id: string): ServiceOutputs {
    const note = (change: Partial<Report>): void => {
      const report = this.reports.get(id);
      if (report === undefined) return;
      Object.assign(report, change);
      this.notify();
    };
    const notifier: Notifier = {
      ready: () => note({}),
      watchdog: () => note({ hasFed: true }),
      status: (status) => {
        note({ status });
        this.showStatus();
      },
      stopping: (stoppingMs) => note({ stoppingMs }),
    };
    return {
      notifier: this.outputs.notifier && notifier,
      file: {
        write: (health) => {
          const fresh = { status: 'starting', hasFed: false, stoppingMs: null };
          this.reports.set(id, { ...fresh, ...this.reports.get(id), health });
          this.changed(id);
        },
        close: () => {
          this.reports.delete(id);
          this.changed(id);
          this.notify();
          this.showStatus();
        },
      },
    };
  }

  private changed(id: string): void {
    this.starting.delete(id);
    if (this.starting.size > 0) return;
    if (this.reports.size === 0) this.outputs.file?.close();
    else this.outputs.file?.write(this.health());
  }

  /** Only the first member calls its peers, so only its `joined` is current. */
  private health(): ServiceHealth {
    const all = this.ids.flatMap((id) => this.reports.get(id)?.health ?? []);
    const stopped = this.ids.filter((id) => !this.reports.has(id));
    const links = (key: 'lostLinks' | 'blockedLinks'): string =>
      [...new Set(all.flatMap((one) => (one[key] ? one[key].split(',') : [])))].join();
    return {
      ...all[0]!,
      id: this.ids[0]!,
      ...(all.some(({ radio }) => radio === 'down') && { radio: 'down' }),
      ...(all.some(({ store }) => store === 'starting') && { store: 'starting' }),
      ...(all.some(({ store }) => store === 'trouble') && { store: 'trouble' }),
      // Every release of the guard requires `body=ok`, and none would look at a new key.
      ...((stopped.length > 0 || all.some(({ body }) => body === 'lost')) && { body: 'lost' }),
      lostLinks: links('lostLinks'),
      blockedLinks: links('blockedLinks'),
      stopped: stopped.join(),
    };
  }

  private notify(): void {
    const { notifier } = this.outputs;
    const reports = [...this.reports.values()];
    if (notifier === null || this.starting.size > 0 || reports.length === 0) return;
    if (!this.isReady) notifier.ready();
    this.isReady = true;
    if (reports.every(({ hasFed }) => hasFed)) {
      notifier.watchdog();
      for (const report of reports) report.hasFed = false;
    }
    // systemd kills a service soon after this message, so no member may intend to keep running.
    if (reports.every(({ stoppingMs }) => stoppingMs !== null))
      notifier.stopping(Math.max(...reports.map(({ stoppingMs }) => stoppingMs!)));
  }

  private showStatus(): void {
    const groups = Map.groupBy(this.ids, (id) => this.reports.get(id)?.status ?? 'stopped');
    const parts = [...groups].map(([status, ids]) => `${ids.join(', ')}: ${status}`);
    this.outputs.notifier?.status(parts.join(' | '));
  }
}
