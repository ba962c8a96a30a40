/** A client of the monitor's live feed, which is closed when the test ends. */

import { get, type IncomingMessage } from 'node:http';
import { createInterface } from 'node:readline';
import { onTestFinished } from 'vitest';

export async function openFeed(
  url: string,
  onMessage: (json: string) => void,
  headers: Record<string, string> = {},
): Promise<IncomingMessage> {
  const response = await new Promise<IncomingMessage>((resolve, reject) =>
    get(new URL('api/live', url), { headers, agent: false }, resolve).on('error', reject),
  );
  onTestFinished(() => void response.destroy());
  createInterface({ input: response })
    .on('line', (line) => line.startsWith('data: ') && onMessage(line.slice('data: '.length)))
    .on('error', () => {}); // the monitor has stopped
  return response;
}
