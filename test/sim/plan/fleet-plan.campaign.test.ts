/** Runs the cases that the unit tier only samples. */
import './fleet-plan.test.ts';
