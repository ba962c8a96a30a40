import { movesContract } from '../../contracts/moves.ts';
import { restContract } from '../../contracts/rest.ts';
import { supervisionContract } from '../../contracts/supervision/suite.ts';
import { pythonWorld } from '../../contracts/supervision/worlds/python.ts';
import { wayContract } from '../../contracts/way.ts';

supervisionContract('Python', pythonWorld());
movesContract('the Python module', (program) => pythonWorld(() => ({}), program));
wayContract('the Python module', (program) => pythonWorld(() => ({}), program));
restContract('the Python module', (program) => pythonWorld(() => ({}), program));
