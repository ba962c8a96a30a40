/** Runs the cases that the unit tier only samples. */
import './notifier.test.ts';
