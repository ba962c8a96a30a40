/** Runs the cases that the unit tier only samples. */
import './detectors.test.ts';
