/** Runs the cases that the unit tier only samples. */
import './policies.test.ts';
