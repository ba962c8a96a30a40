/** Runs the cases that the unit tier only samples. */
import './silent-pads.test.ts';
