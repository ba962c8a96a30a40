/** Runs the cases that the unit tier only samples. */
import './cards-exchanged.test.ts';
