/** Runs the cases that the unit tier only samples. */
import './wifi.test.ts';
