/** Runs the cases that the unit tier only samples. */
import './hostile.test.ts';
