/** Entry point of the worker that writes and reads large runs, so the page stays responsive. */
import { expose } from 'comlink';
import { RUN_JOBS } from './run-jobs.ts';

expose(RUN_JOBS);
