/**
 * Finds the image in a command that starts a container. Importing a lesson needs this, and the client's own
 * parser is too large for that download.
 */

/** Flags of `docker run` and `docker service create` that take no value. */
const BARE =
  /^(-[dPiqtT]+|--(detach|rm|init|privileged|interactive|tty|read-only|publish-all|quiet|no-healthcheck|with-registry-auth|no-deps|service-ports|build))$/;
/**
 * Matches a command that creates a container or a service, up to the end of the line, including backslash
 * continuations.
 */
const STARTS =
  /(\bdocker\s+(?:(?:container\s+)?(?:run|create)|service\s+create)\b)((?:\\[ \t]*\n|.)*)/g;
const WORD = /(?:"[^"]*"|'[^']*'|\$\([^)]*\)|[^\s\\])+/g;

/** The index of the first word after the flags. */
export function afterFlags(words: readonly string[]): number {
  let at = 0;
  while (words[at]?.startsWith('-'))
    at += BARE.test(words[at]!) || words[at]!.includes('=') ? 1 : 2;
  return at;
}

/**
 * Replaces the image name in each `docker run`, `docker create` and `docker service create` command in the
 * text with the result of `change`.
 */
export function withStartedImages(text: string, change: (image: string) => string): string {
  return text.replace(STARTS, (whole, verb: string, rest: string) => {
    const words = [...rest.matchAll(WORD)];
    const found = words[afterFlags(words.map(([word]) => word))];
    if (!found) return whole;
    const { 0: image, index } = found;
    return verb + rest.slice(0, index) + change(image) + rest.slice(index + image.length);
  });
}
