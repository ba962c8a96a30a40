/** The web server's interface to the monitor. */

import type { Monitor } from '../server/monitor.ts';

export type WebMonitor = Omit<Monitor, 'close' | 'dropped'>;
