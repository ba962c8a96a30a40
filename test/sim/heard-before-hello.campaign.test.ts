/** Runs the cases that the unit tier only samples. */
import './heard-before-hello.test.ts';
