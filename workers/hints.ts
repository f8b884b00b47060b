/** Entry point of the worker that searches for a puzzle's next move, so the page stays responsive. */
import { expose } from 'comlink';
import { hint } from '../src/sim/experiments/puzzles/index.ts';

expose(hint);
