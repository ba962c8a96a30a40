/** Whether this user may use a device. */

import { accessSync, constants } from 'node:fs';

/** Of a path; given by tests. */
export type MayOpen = (path: string) => boolean;

export const mayOpen: MayOpen = (path) => {
  try {
    accessSync(path, constants.R_OK | constants.W_OK);
    return true;
  } catch {
    return false;
  }
};
