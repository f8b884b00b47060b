/** Entry point of the worker that runs experiments, so the page stays responsive. */
import { expose } from 'comlink';
import { laboratory } from '../src/sim/experiments';

expose(laboratory);
