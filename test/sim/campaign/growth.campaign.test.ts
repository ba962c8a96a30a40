/** Runs the cases that the unit tier only samples. */
import './growth.test.ts';
