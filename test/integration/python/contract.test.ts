import { supervisionContract } from '../../contracts/supervision/suite.ts';
import { pythonWorld } from '../../contracts/supervision/worlds/python.ts';

supervisionContract('Python', pythonWorld(), (all) => all);
