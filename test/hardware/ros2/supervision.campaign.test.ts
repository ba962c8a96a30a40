/** Runs the cases that the unit tier only samples. */
import './supervision.test.ts';
