/** The lazy-loaded tip component. */
import { lazyPart } from '../faults/lazy-part';

export const RemarkNote = lazyPart(() => import('./RemarkNote').then((m) => m.RemarkNote));
