/** Runs the cases that the unit tier only samples. */
import './cost.test.ts';
