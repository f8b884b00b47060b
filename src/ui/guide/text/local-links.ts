/**
 * Buttons for the `http://localhost` URLs in a lesson's text. They lead to a node, never to the user's computer.
 */
const HOST = String.raw`(?:[a-z\d-]+\.)*localhost|127\.0\.0\.1|0\.0\.0\.0`;
/** More of a host name, or a port that the reader has to fill in. */
const MORE = String.raw`[\w@-]|[.:][\w$&{[]`;
/** A sentence's punctuation isn't part of the path. */
const PATH = String.raw`[/?](?:[\w/?#%=+~.,:@-]|&amp;)*(?<![.,:?])`;
const ADDRESS = String.raw`https?://(?:${HOST})(?::\d+)?(?!${MORE})(?:${PATH})?`;
/** Code is skipped, unless it is only a URL. */
const SKIPPED = String.raw`<pre\b[^]*?</pre>|<code\b[^>]*>(?!${ADDRESS}</code>)[^<]*|<[^>]*>`;
const FOUND = new RegExp(`${SKIPPED}|(${ADDRESS})`, 'g');

/** `html` must already be sanitized. */
export const withLocalLinks = (html: string): string =>
  html.replace(FOUND, (all, address?: string) =>
    address && URL.canParse(address)
      ? `<button type="button" translate="no" data-address="${address}">${address}</button>`
      : all,
  );
