/** Connection to full simulated nodes on this thread; loaded only if a cluster runs here. */
import { createMachine, hashHere, loadPart } from '../sim/node';
import { jobsOf } from './jobs';
import { connectLocal } from './local-connection';

/** The page's scripts are in a directory next to the packs. */
const script = new URL('assets/', globalThis.document?.baseURI ?? import.meta.url).href;

export const connectInline = connectLocal(
  createMachine,
  jobsOf({ loadPart, hashHere }, script, hashHere),
);
