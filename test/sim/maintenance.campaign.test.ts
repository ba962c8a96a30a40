/** Runs the cases that the unit tier only samples. */
import './maintenance.test.ts';
