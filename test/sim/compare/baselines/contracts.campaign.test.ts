/** Runs the contracts with the cases that the unit tier only samples. */
import { nodeCrypto } from '../../../../firmware/platform/crypto.ts';
import { candidates } from '../../../../sim/compare/baselines/election/candidates.ts';
import { contenders } from '../../../../sim/compare/baselines/exclusion/contenders.ts';
import { electionContract } from '../../../contracts/election.ts';
import { exclusionContract } from '../../../contracts/exclusion.ts';

for (const candidate of candidates(nodeCrypto)) electionContract(candidate);
for (const contender of contenders(nodeCrypto)) exclusionContract(contender);
