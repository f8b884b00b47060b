/** The processor time that gzip compression takes. */
import type { Cost } from '../stream';

/** Data that hardly shrinks takes much longer. */
export const DEFLATING: Cost = { byte: 1 / 100, printed: 0.1 };
export const INFLATING: Cost = { byte: 1 / 60 };
