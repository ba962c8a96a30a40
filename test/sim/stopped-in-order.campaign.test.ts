/** Runs the cases that the unit tier only samples. */
import './stopped-in-order.test.ts';
