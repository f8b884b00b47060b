/** The page's own URL. `location.pathname` can't stand for it: a path that starts with `//` names another host. */

/** The URL without its query and fragment. */
export const pageUrl = (): string => location.href.split(/[?#]/)[0]!;

export const urlWithoutHash = (): string => location.href.split('#')[0]!;
