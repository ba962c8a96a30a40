/** Runs the cases that the unit tier only samples. */
import './forgery.test.ts';
