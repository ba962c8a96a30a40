/** Runs the cases that the unit tier only samples. */
import './zones.test.ts';
