/** Runs the cases that the unit tier only samples. */
import './contract.test.ts';
