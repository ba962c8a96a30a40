/** Runs the cases that the unit tier only samples. */
import './fleet.test.ts';
