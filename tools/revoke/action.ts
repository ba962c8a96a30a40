/** `roost revoke ID`: rotates the key and excludes the given members from the new one. */

import { changeKey, type RotateOptions } from '../rotate/action.ts';

interface RevokeOptions extends RotateOptions {
  readonly ids: readonly string[];
}

export async function run({ ids, ...options }: RevokeOptions): Promise<void> {
  await changeKey(options, ids);
}
