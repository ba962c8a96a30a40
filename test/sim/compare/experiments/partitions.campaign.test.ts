/** Runs the cases that the unit tier only samples. */
import './partitions.test.ts';
