/** Runs the cases that the unit tier only samples. */
import './deadlock.test.ts';
