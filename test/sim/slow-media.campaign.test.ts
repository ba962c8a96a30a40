/** Runs the cases that the unit tier only samples. */
import './slow-media.test.ts';
