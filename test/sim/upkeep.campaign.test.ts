/** Runs the cases that the unit tier only samples. */
import './upkeep.test.ts';
