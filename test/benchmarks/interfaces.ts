/**
 * Times every command, HTTP route and library entry point of the installed package, with the files
 * of `roost init`. Each swarm runs on a local Mosquitto, with a day and then a year of history.
 */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { installPackage } from '../support/installed-package.ts';
import { progress } from './contenders.ts';
import type { Figure } from './figures.ts';
import { requireAllCommands, timeCommands } from './interfaces/commands.ts';
import { writeHistory } from './interfaces/history.ts';
import { requireAllRoutes, timeRoutes } from './interfaces/routes.ts';
import { Site } from './interfaces/site.ts';

/** Each has enough pads. */
const FLEETS = [
  { robots: 3, pads: 1 },
  { robots: 60, pads: 10 },
];
const HISTORIES = { 'a day': 1, 'a year': 365 };

export async function interfaces(): Promise<Figure[]> {
  requireAllCommands();
  requireAllRoutes();
  const project = mkdtempSync(join(tmpdir(), 'roost-interfaces-'));
  const figures: Figure[] = [];
  try {
    const roost = await installPackage(project);
    for (const { robots, pads } of FLEETS) {
      const add = (suffix: string, more: readonly Figure[]): void => {
        const label = `${robots} robots${suffix}`;
        figures.push(...more.map((one) => ({ ...one, name: `${label}: ${one.name}` })));
        progress(`interfaces: measured ${more.length} figures with ${label}`);
      };
      await using site = new Site(roost, join(project, `robots-${robots}`), robots);
      await site.start(pads);
      for (const [name, days] of Object.entries(HISTORIES)) {
        const history = join(site.folder, `${days}.sqlite`);
        writeHistory(history, robots, days);
        const { url, startup } = await site.startMonitor(history);
        add(`, ${name}`, [startup, ...(await timeRoutes(url, robots))]);
      }
      add('', await timeCommands(site));
    }
    return figures;
  } finally {
    rmSync(project, { recursive: true, force: true });
  }
}
