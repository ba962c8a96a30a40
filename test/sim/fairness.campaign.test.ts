/** Runs the cases that the unit tier only samples. */
import './fairness.test.ts';
