/** Runs the cases that the unit tier only samples. */
import './restart-loop.test.ts';
