import { nodeCrypto } from '../../../../../firmware/platform/crypto.ts';
import { candidates } from '../../../../../sim/tour/baselines/election/candidates.ts';
import { electionContract } from '../../../../contracts/election.ts';
import { exactIn } from './exact.ts';

const roost = candidates(nodeCrypto).find(({ name }) => name === 'Roost')!;

electionContract(roost);

exactIn(roost, [3, 5, 9, 16]);
