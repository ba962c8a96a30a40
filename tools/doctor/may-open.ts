/** Checks whether this user may read and write a device. */

import { accessSync, constants } from 'node:fs';

/** Tests inject their own. */
export type MayOpen = (path: string) => boolean;

export const mayOpen: MayOpen = (path) => {
  try {
    accessSync(path, constants.R_OK | constants.W_OK);
    return true;
  } catch {
    return false;
  }
};
