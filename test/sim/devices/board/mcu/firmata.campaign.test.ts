/** Runs the cases that the unit tier only samples. */
import './firmata.test.ts';
