import { supervisionContract } from '../../contracts/supervision/suite.ts';
import { openArduinoWorld } from '../../contracts/supervision/worlds/arduino.ts';

supervisionContract('Arduino', openArduinoWorld);
