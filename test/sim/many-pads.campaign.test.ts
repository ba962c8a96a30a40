/** Runs the cases that the unit tier only samples. */
import './many-pads.test.ts';
