/** Runs the cases that the unit tier only samples. */
import './corrupt-values.test.ts';
