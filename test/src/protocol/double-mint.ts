import { vi } from 'vitest';
import { Context } from '../../../src/protocol/context.ts';
import { Leader } from '../../../src/protocol/leader.ts';

/** Lets leaders in this thread mint more than once in an epoch, which violates S2. */
export async function withDoubleMint<T>(act: () => Promise<T>): Promise<T> {
  const { replaceToken } = Leader.prototype;
  const spy = vi.spyOn(Leader.prototype, 'replaceToken').mockImplementation(function (
    this: Leader,
    ...args
  ) {
    (this as unknown as { mintedEpoch: Map<unknown, unknown> }).mintedEpoch.clear();
    replaceToken.apply(this, args);
  });
  // An assertion would stop the run before the check of S2 does.
  const assertions = vi.spyOn(Context.prototype, 'assert').mockImplementation(() => {});
  try {
    return await act();
  } finally {
    spy.mockRestore();
    assertions.mockRestore();
  }
}
