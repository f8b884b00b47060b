/** Entry of the worker in which experiments run, so that the page stays quick while they do. */
import { expose } from 'comlink';
import { laboratory } from '../src/sim/experiments';

expose(laboratory);
