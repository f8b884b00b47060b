/**
 * Flag for package archives (packs) that are embedded in the page rather than served next to it, as in the
 * single-file build (tools/build/single.ts).
 */
export const isWithinPage = false as boolean;
