/** The calls that were made during one request, and the account of where its time went. */
export type * from './facts.ts';
export { accountOf, isNoticed } from './account.ts';
export { CallRecords, inOrder } from './records.ts';
export { isRejected } from './time.ts';
export { waterfallOf } from './waterfall.ts';
