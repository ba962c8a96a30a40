/** Runs the cases that the unit tier only samples. */
import './regressions.test.ts';
