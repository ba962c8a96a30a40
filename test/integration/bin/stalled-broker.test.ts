import { expect, test } from 'vitest';
import { EXIT } from '../../../tools/cli/errors.ts';
import { QuirkyBroker } from '../../support/quirky-broker.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { linkSwarm } from '../../tools/link-swarm.ts';

const scratch = scratchFolder();

test('a command gives up on a broker that stalls after each first subscription', async () => {
  const { url: mqtt } = await QuirkyBroker.start({ stalls: true });
  const { roost } = linkSwarm(scratch, { mqtt }, { telemetry: { mqtt } });
  expect((await roost('hold', 'r1')).code).toBe(EXIT.unreachable);
}, 90_000);
