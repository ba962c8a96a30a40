/** Runs the cases that the unit tier only samples. */
import './left-on-pad.test.ts';
