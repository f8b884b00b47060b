/** Connection to full simulated nodes on this thread; loaded only if a cluster runs here. */
import { createMachine, hashHere, loadPart } from '../sim/node';
import { jobsOf } from './jobs';
import { connectLocal } from './local-connection';

/**
 * The URL of the page's scripts. Package archives (packs) are located relative to it, in a sibling directory.
 */
const script = new URL('assets/', globalThis.document?.baseURI ?? import.meta.url).href;

export const connectInline = connectLocal(
  createMachine,
  jobsOf({ loadPart, hashHere }, script, hashHere),
);
