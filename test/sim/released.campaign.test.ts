/** Runs the cases that the unit tier only samples. */
import './released.test.ts';
