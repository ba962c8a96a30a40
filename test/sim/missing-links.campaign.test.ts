/** Runs the cases that the unit tier only samples. */
import './missing-links.test.ts';
