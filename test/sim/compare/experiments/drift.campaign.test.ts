/** Runs the cases that the unit tier only samples. */
import './drift.test.ts';
