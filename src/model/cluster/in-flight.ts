/** The requests that are under way, and the latest failures, at the places that the pictures draw. */
import type { InFlightFacts } from './wait-facts';

export const NOTHING_IN_FLIGHT: InFlightFacts = { lives: [], waiting: [], failures: [] };
