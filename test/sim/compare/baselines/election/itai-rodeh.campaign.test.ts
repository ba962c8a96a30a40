/** Runs the cases that the unit tier only samples. */
import './itai-rodeh.test.ts';
