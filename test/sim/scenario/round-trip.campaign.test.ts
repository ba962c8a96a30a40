/** Runs the cases that the unit tier only samples. */
import './round-trip.test.ts';
