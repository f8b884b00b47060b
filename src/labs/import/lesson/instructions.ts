/**
 * Instructions that an English lesson gives in a sentence instead of a code block.
 * Untranslated: it has only patterns.
 */
const ORDER =
  /\b(?:run|running|with|using|use|then|type|execute)(?: the)? `((?:docker|apt-get|apt) [^`\n]+)`/gi;
const IMPERATIVE =
  /^\W*(?:(?:now|then|next|first|finally|and),? )*(?:let's|run|use|type|execute|start|stop|remove|build|look|check|after running)\b/i;
const HEDGE = /\b(?:if|can|could|might|would|instead|example|not|never|whenever)\b|n't/i;
/** `docker run` alone only names a command, and so does a build without a context. */
const INCOMPLETE =
  /^\S+(?: (?:container|image|volume|network|service|stack|node|swarm|secret|config|buildx|system|compose))?(?: (?!up\b|down\b)[a-z-]+)?(?: -\S+)*$| build (?!(?:.* )?\.(?!\S))/;
const ENTERS =
  /\b(?:navigate|change|go|cd|switch) (?:in)?to [\w ]{0,30}(?:`([\w./-]+)` (?:directory|folder)|(?:directory|folder) `([\w./-]+)`|root of the (?:project|repo))/i;

/** The commands that a paragraph tells the reader to run. */
export const commandsOrdered = (paragraph: string): string[] =>
  paragraph
    .split(/(?<=[\w`)][.!?])\s+(?=[A-Z])/)
    .filter((sentence) => IMPERATIVE.test(sentence) && !HEDGE.test(sentence))
    .flatMap((sentence) => [...sentence.matchAll(ORDER)].map(([, command]) => command!))
    .filter((command) => !INCOMPLETE.test(command) && !/[\p{Cc}\p{Cf}]/u.test(command));

/** The folder that a text tells the reader to enter, relative to the project. */
export function folderEntered(text: string): string | undefined {
  const found = ENTERS.exec(text);
  return found ? (found[1] ?? found[2] ?? '.') : undefined;
}
