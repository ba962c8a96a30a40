/** Runs the cases that the unit tier only samples. */
import './random-faults.test.ts';
