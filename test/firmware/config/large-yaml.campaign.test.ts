/** Runs the cases that the unit tier only samples. */
import './large-yaml.test.ts';
