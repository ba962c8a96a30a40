/** Runs the cases that the unit tier only samples. */
import './platform.test.ts';
