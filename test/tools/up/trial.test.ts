import { expect, test } from 'vitest';
import { asTrial } from '../../../tools/up/action.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { absentBroker, linkSwarm } from '../link-swarm.ts';

const scratch = scratchFolder();

test('a trial is refused if a member has hardware that Roost does not start itself', async () => {
  const more = { hub: 'p1', pads: [{ id: 'p1', board: { socket: './p1.sock' } }] };
  const { file, config } = linkSwarm(scratch, { mqtt: await absentBroker() }, more);
  await expect(asTrial(file, [config()], [])).rejects.toThrow(/hardware of p1.*flash --all/s);
});
