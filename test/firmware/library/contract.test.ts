import { movesContract } from '../../contracts/moves.ts';
import { restContract } from '../../contracts/rest.ts';
import { supervisionContract } from '../../contracts/supervision/suite.ts';
import { openLibraryWorld } from '../../contracts/supervision/worlds/library.ts';
import { motorsWorld } from '../../contracts/supervision/worlds/motors.ts';
import { wayContract } from '../../contracts/way.ts';

supervisionContract('library', openLibraryWorld);
movesContract('runRobot', motorsWorld);
wayContract('runRobot', motorsWorld);
restContract('runRobot', motorsWorld);
