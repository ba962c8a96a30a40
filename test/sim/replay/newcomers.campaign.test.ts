/** Runs the cases that the unit tier only samples. */
import './newcomers.test.ts';
