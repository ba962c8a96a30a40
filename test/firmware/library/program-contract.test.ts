import { movesContract } from '../../contracts/moves.ts';
import { restContract } from '../../contracts/rest.ts';
import { programMotorsWorld } from '../../contracts/supervision/worlds/motors.ts';
import { wayContract } from '../../contracts/way.ts';

movesContract('runRobot in a program', programMotorsWorld);
wayContract('runRobot in a program', programMotorsWorld);
restContract('runRobot in a program', programMotorsWorld);
