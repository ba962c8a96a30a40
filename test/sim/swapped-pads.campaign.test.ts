/** Runs the cases that the unit tier only samples. */
import './swapped-pads.test.ts';
