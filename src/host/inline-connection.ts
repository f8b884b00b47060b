/**
 * The real machines on this thread; loaded only when a cluster is to live here.
 */
import { createMachine, hashHere, loadPart } from '../sim/node';
import { jobsOf } from './jobs';
import { connectLocal } from './local-connection';

/** Scripts of the page lie in a folder beside the packs. */
const script = new URL('assets/', globalThis.document?.baseURI ?? import.meta.url).href;

export const connectInline = connectLocal(
  createMachine,
  jobsOf({ loadPart, hashHere }, script, hashHere),
);
