/** Runs the cases that the unit tier only samples. */
import './compare.test.ts';
