/** Runs the cases that the unit tier only samples. */
import './strike.test.ts';
