/** The division of the browser tests. A test is in the gate (`npm test -- --full`) unless it has this tag. */

/** The test runs only in `npm test -- --all`. Its feature must have another test in the gate. */
export const ALL_ONLY = { tag: '@all-only' };

/** For the tests of a loop, of which the gate has only some. */
export const inGateIf = (isInGate: boolean) => (isInGate ? {} : ALL_ONLY);
