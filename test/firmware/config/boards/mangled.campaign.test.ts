/** Runs the cases that the unit tier only samples. */
import './mangled.test.ts';
