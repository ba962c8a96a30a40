/** Runs the cases that the unit tier only samples. */
import './links.test.ts';
