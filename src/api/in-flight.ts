/** The requests that are under way, as the host reports them for the picture. */
import { MILLISECOND_US, SECOND_US } from '../lib/base';

/** A request that has been open for this long counts as waiting. */
export const WAITING_US = 300 * MILLISECOND_US;
/** A request is listed for this long after it was sent, and after it ended. */
export const TRAVEL_US = 1500 * MILLISECOND_US;
/** Failures are listed for this long after the last of their kind. */
export const BADGE_US = 6 * SECOND_US;
/** The number of waiting requests that are listed for one place. The rest are only counted. */
export const HANDFUL = 6;
