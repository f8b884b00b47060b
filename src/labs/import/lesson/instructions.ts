/**
 * Instructions that an English lesson gives in a sentence instead of a code block.
 * Untranslated: it has only patterns.
 */
import { startsWithProgram } from './commands.ts';

const ORDER =
  /\b(?:run|running|with|using|use|then|type|execute)(?: the| a)? `((?:docker|podman|apt-get|apt) [^`\n]+)`/gi;
/** "Start a server: `docker run nginx`". */
const LABELED = /:\s+`([^`\n]+ [^`\n]+)`\.?$/g;
const VERBS = `let's run use type execute start stop remove build look check try spin bring launch create
  pull push list delete install edit open inspect verify tag deploy scale exit`;
const IMPERATIVE = new RegExp(
  String.raw`^\W*(?:(?:now|then|next|first|finally|and),? )*(?:${VERBS.replace(/\s+/g, '|')}|after running)\b`,
  'i',
);
const HEDGE =
  /\b(?:if|can|could|might|would|instead|example|not|never|whenever|syntax|such as)\b|n't/i;
/** `docker run` alone only names a command, and so does a build without a context. */
const INCOMPLETE =
  /^\S+(?: (?:container|image|volume|network|service|stack|node|swarm|secret|config|buildx|system|compose))?(?: (?!up\b|down\b)[a-z-]+)?(?: -\S+)*$| build (?!(?:.* )?\.(?!\S))/;
/** These need no argument. */
const LISTING = /^(?:docker|podman) (?:ps|images|info|version|\w+ ls|(?:container|compose) ps)\b/;
const ENTERS =
  /\b(?:navigate|change|go|cd|switch) (?:in)?to [\w ]{0,30}(?:`([\w./-]+)` (?:directory|folder)|(?:directory|folder) `([\w./-]+)`|root of the (?:project|repo))|\]\((\.\/[\w./-]+\/)\) (?:directory|folder)\b[^.]{0,20}\b(?:head|go|navigate) /i;

export const sentencesOf = (paragraph: string): string[] =>
  paragraph.split(/(?<=[\w`)*][.!?])\s+(?=[A-Z])/);

const isComplete = (command: string) => !INCOMPLETE.test(command) || LISTING.test(command);
const isTypable = (command: string) => !/[\p{Cc}\p{Cf}]/u.test(command);

/** The commands that a paragraph tells the reader to run. */
export function commandsOrdered(paragraph: string): string[] {
  const orders = sentencesOf(paragraph).filter(
    (sentence) => IMPERATIVE.test(sentence) && !HEDGE.test(sentence.replace(/`[^`]*`/g, '')),
  );
  return orders
    .flatMap((sentence) => [...sentence.matchAll(ORDER), ...sentence.matchAll(LABELED)])
    .map(([, command]) => command!)
    .filter((command) => startsWithProgram(command) && isComplete(command) && isTypable(command));
}

/** Whether a list item that is only this command asks for it. Several bare names are a summary. */
export const isListedOrder = (command: string): boolean =>
  command.includes(' ') && isComplete(command);

/** The folder that a text tells the reader to enter, relative to the project. */
export function folderEntered(text: string): string | undefined {
  const found = ENTERS.exec(text);
  return found ? (found[1] ?? found[2] ?? found[3] ?? '.') : undefined;
}
