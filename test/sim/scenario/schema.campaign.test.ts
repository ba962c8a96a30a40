/** Runs the cases that the unit tier only samples. */
import './schema.test.ts';
