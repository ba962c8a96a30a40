import { nodeCrypto } from '../../../../../firmware/platform/crypto.ts';
import { contenders } from '../../../../../sim/tour/baselines/exclusion/contenders.ts';
import { exclusionContract } from '../../../../contracts/exclusion.ts';

for (const contender of contenders(nodeCrypto)) exclusionContract(contender);
