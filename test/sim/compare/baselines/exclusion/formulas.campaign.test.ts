/** Runs the cases that the unit tier only samples. */
import './formulas.test.ts';
