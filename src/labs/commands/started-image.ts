/** Detection of the image argument in a command line that starts a container. */

/** Flags of `docker run` and `docker service create` that take no value. */
const BARE =
  /^(-[dPiqt]+|--(detach|rm|init|privileged|interactive|tty|read-only|publish-all|quiet|no-healthcheck|with-registry-auth))$/;
/**
 * Matches a command that creates a container or a service, up to the end of the line, including backslash
 * continuations.
 */
const STARTS =
  /(\bdocker\s+(?:(?:container\s+)?(?:run|create)|service\s+create)\b)((?:\\[ \t]*\n|.)*)/g;
const WORD = /(?:"[^"]*"|'[^']*'|\$\([^)]*\)|[^\s\\])+/g;

/**
 * Replaces the image name in each `docker run`, `docker create` and `docker service create` command in the
 * text with the result of `change`.
 */
export function withStartedImages(
  text: string,
  change: (image: string, program: string) => string,
): string {
  return text.replace(STARTS, (whole, verb: string, rest: string) => {
    const words = [...rest.matchAll(WORD)];
    for (let i = 0; i < words.length; i++) {
      const { 0: word, index } = words[i]!;
      if (!word.startsWith('-'))
        return (
          verb +
          rest.slice(0, index) +
          change(word, words[i + 1]?.[0] ?? '') +
          rest.slice(index + word.length)
        );
      if (!BARE.test(word) && !word.includes('=')) i++;
    }
    return whole;
  });
}

/**
 * Returns each image that the commands in `text` start, paired with the next word on the command line (the
 * program to run).
 */
export function startedPrograms(text: string): (readonly [image: string, program: string])[] {
  const found: (readonly [string, string])[] = [];
  withStartedImages(text, (image, program) => {
    found.push([image, program.replace(/[;&|)].*/, '')]);
    return image;
  });
  return found;
}

export const startedImages = (text: string): string[] =>
  startedPrograms(text).map(([image]) => image);
