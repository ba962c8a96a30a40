/** Runs the cases that the unit tier only samples. */
import './first-start.test.ts';
