/** Connects `openBoard` with `runRobot`, which may be in different bundles. */

import { channel } from 'node:diagnostics_channel';

/** Carries an `Error` whenever something other than the program has stopped the motors. */
export const disturbances = channel('roost:disturbance');

/** Carries a list, to which each board adds a promise that resolves once it has reported any. */
export const inquiries = channel('roost:inquiry');

/** Resolves when all disturbances so far have been published. */
export async function confirmBoards(): Promise<void> {
  const answers: Promise<void>[] = [];
  inquiries.publish(answers);
  await Promise.all(answers);
}
