import './stop-charging.test.ts';
