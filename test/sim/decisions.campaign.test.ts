/** Runs the cases that the unit tier only samples. */
import './decisions.test.ts';
