/** Uses a site's monitor from the owner's computer, through the links that `roost flash` prints. */

import { expect } from 'vitest';
import type { SwarmView } from '../../../monitor/view/view.ts';
import { TIMEOUT_MS } from './poll.ts';
import type { BoardId, Site } from './site.ts';

export function linksIn(stdout: string): string[] {
  return stdout.match(/https?:\/\/\S+#token=\S+/g) ?? [];
}

/** curl with the link's token. It accepts the monitor's certificate, as the owner does. */
export function curlWith(link: string): string {
  const token = new URLSearchParams(new URL(link).hash.slice(1)).get('token');
  return `curl -sS --insecure -H 'Authorization: Bearer ${token}'`;
}

export async function getJson<T>(site: Site, link: string, route: string): Promise<T> {
  return JSON.parse((await site.run(`${curlWith(link)} -f '${new URL(route, link)}'`)).stdout);
}

/** Sends the request of a Resume button, and returns the response followed by its status. */
export async function pressResume(site: Site, link: string, member: BoardId): Promise<string> {
  const { origin } = new URL(link);
  const body = JSON.stringify({ verb: 'resume', member, reason: null });
  const command = `${curlWith(link)} -w ' %{http_code}' -H 'Origin: ${origin}' --json '${body}' ${origin}/api/command`;
  return (await site.run(command)).stdout;
}

export async function expectWorkingPage(site: Site, link: string): Promise<void> {
  expect((await site.run(`curl -fsS --insecure '${link}'`)).stdout).toMatch(/<!doctype html>/i);
  expect(await pressResume(site, link, 'r1')).toMatch(/"ok":true.* 200$/s);
}

/** Waits until the page shows exactly these robots, all online, and no alarm. */
export function expectHealthy(site: Site, link: string, ...ids: BoardId[]): Promise<void> {
  return expectAlarms(site, link, [], ...ids);
}

/** The same, with exactly these alarms. */
export async function expectAlarms(
  site: Site,
  link: string,
  codes: readonly string[],
  ...ids: BoardId[]
): Promise<void> {
  const summary = async () => {
    const { robots, alarms } = await getJson<SwarmView>(site, link, '/api/state');
    return {
      alarms,
      online: Object.entries(robots)
        .map(([id, { online }]) => [id, online])
        .sort(),
    };
  };
  await expect.poll(summary, { timeout: TIMEOUT_MS, interval: 1000 }).toEqual({
    alarms: codes.map((code) => expect.objectContaining({ code })),
    online: ids.map((id) => [id, true]),
  });
}
