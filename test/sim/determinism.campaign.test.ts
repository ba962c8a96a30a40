/** Runs the cases that the unit tier only samples. */
import './determinism.test.ts';
