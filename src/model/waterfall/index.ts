/** The calls that were made during one request, and where its time went. */
export type * from './facts';
export { CallRecords, inOrder } from './records';
export { waterfallOf } from './waterfall';
