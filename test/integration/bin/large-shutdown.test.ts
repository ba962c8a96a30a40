import { test, vi } from 'vitest';
import * as connection from '../../../tools/client/connection.ts';
import { expectShutdown } from '../../bin/quirky-swarm.ts';
import { scratchFolder } from '../../support/scratch.ts';

const scratch = scratchFolder();

test('shutdown stops 2,000 robots in 40 zones', async ({ onTestFinished }) => {
  // This one thread answers for all members, which on a busy machine takes longer than the default.
  const { openCommandConnection } = connection;
  const spy = vi
    .spyOn(connection, 'openCommandConnection')
    .mockImplementation((zones, name) =>
      openCommandConnection(zones, name, { replyWithinMs: 100_000 }),
    );
  onTestFinished(() => spy.mockRestore());
  await expectShutdown(scratch, 40, 50);
});
