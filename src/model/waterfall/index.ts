/** The calls that were made during one request, and where its time went. */
export type * from './facts.ts';
export { CallRecords, inOrder } from './records.ts';
export { waterfallOf } from './waterfall.ts';
