/**
 * Connection to a cluster whose simulated nodes run on the current thread instead of in a worker. This module
 * is loaded only when a cluster runs that way.
 */
import { createMachine, hashHere, loadPart } from '../../sim/node/index.ts';
import { jobsOf } from '../fleet/jobs.ts';
import { connectLocal } from './local-connection.ts';

/**
 * The URL of the page's scripts. Package archives (packs) are located relative to it, in a sibling directory.
 */
const script = new URL('assets/', globalThis.document?.baseURI ?? import.meta.url).href;

export const connectInline = connectLocal(
  createMachine,
  jobsOf({ loadPart, hashHere }, script, hashHere),
);
