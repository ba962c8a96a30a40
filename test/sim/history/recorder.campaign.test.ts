/** Runs the cases that the unit tier only samples. */
import './recorder.test.ts';
