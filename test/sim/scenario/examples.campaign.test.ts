/** Runs the cases that the unit tier only samples. */
import './examples.test.ts';
