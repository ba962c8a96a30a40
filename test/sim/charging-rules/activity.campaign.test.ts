/** Runs the cases that the unit tier only samples. */
import './activity.test.ts';
