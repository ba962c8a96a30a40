/** Runs the cases that the unit tier only samples. */
import './top-up.test.ts';
