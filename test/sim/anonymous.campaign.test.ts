/** Runs the cases that the unit tier only samples. */
import './anonymous.test.ts';
