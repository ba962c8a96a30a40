/** Runs the cases that the unit tier only samples. */
import './dispatcher.test.ts';
