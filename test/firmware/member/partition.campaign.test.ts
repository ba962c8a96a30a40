/** Runs the cases that the unit tier only samples. */
import './partition.test.ts';
