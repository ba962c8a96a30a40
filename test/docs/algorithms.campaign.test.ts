/** Runs the cases that the unit tier only samples. */
import './algorithms.test.ts';
