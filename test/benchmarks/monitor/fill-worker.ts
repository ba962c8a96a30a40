/** Fills a history in a worker thread, because that blocks for minutes while a zone is recorded. */

import { parentPort, workerData } from 'node:worker_threads';
import { fillHistory } from '../../monitor/history/fill.ts';

parentPort!.postMessage(fillHistory(workerData));
