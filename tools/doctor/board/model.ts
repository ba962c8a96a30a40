/** Reports the board's model from the device tree. */

import { ok, type Row } from '../row.ts';
import { textOf } from './files.ts';

/** Null on machines without a device tree. */
export function modelRow(root: string): Row | null {
  const model = textOf(root, 'proc/device-tree/model');
  return model === null || model === '' ? null : ok('board', model);
}
