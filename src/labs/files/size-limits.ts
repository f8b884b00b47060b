/** Size limits of saved runs and links. Writers and readers share them, so whatever is written can be opened. */
import { english } from '../../lib/base/index.ts';

/**
 * The size limit for a run or a lab as JSON. It is about half of JavaScript's maximum string length, to leave
 * room for the copies made while a run is opened.
 */
export const JSON_MAX_BYTES = 256_000_000;
const JSON_MAX_MB = JSON_MAX_BYTES / 1e6;

/** The limit for new links. Firefox refuses a URL over 1 MiB. */
export const LINK_MAX_LENGTH = 1_000_000;
/** Earlier releases made links and courses up to this size, and Chromium opens them. */
export const OLD_LINK_MAX_LENGTH = 2_000_000;

export const RUN_TOO_LARGE = english`This run is too large: a saved run can be up to ${JSON_MAX_MB} MB, or about 190 MB of dropped files and images. Every drop counts, even if you delete the files later.`;

export const LINK_TOO_LONG = english`This run is too large for a link, which can have up to 1 million characters.`;
