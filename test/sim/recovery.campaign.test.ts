/** Runs the cases that the unit tier only samples. */
import './recovery.test.ts';
