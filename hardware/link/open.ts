/** Opens the link to a board. johnny-five is imported lazily, so virtual boards never load it. */

import type { BoardLink, LinkListener, LinkPlan } from './board-link.ts';
import type { Connection, LinkPorts } from './connection.ts';

/** Resolves without waiting for the board. The listener is notified when the link comes up. */
export async function openBoardLink(
  connection: Connection,
  plan: LinkPlan,
  ports: LinkPorts,
  listener: LinkListener,
): Promise<BoardLink> {
  if (connection.kind === 'gpio') {
    const { GpioLink } = await import('./gpio-link.ts');
    return new GpioLink(plan, ports, listener);
  }
  const { FirmataLink } = await import('./firmata-link.ts');
  return new FirmataLink(connection.port, plan, ports, listener);
}
