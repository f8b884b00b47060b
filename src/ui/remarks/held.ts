/** Remarks on a terminal that belongs to a program which does not end by itself, or to another shell. */
import { containerName } from '../state/words';
import { hasOpenQuote } from '../terminal/typed-line';
import { isAtPrompt, madeBy, type Rule } from './line';

const ENDLESS =
  /^(watch|top|ping|tail\b.* -[a-zA-Z]*f|docker (events|stats|attach|(service |container |compose )?logs\b.* (-[a-z]*f|--follow)))\b/;
/** In the background, or with a shell of its own. */
const APART = /^(-[a-z]*[dit][a-z]*|--detach|--interactive|--tty)$/;

export const onHeldTerminal: Rule = (line, known) => {
  const { node, text, rest } = line;
  const { unread, printed = '' } = known;
  if (unread === node && ENDLESS.test(text)) {
    const program = /^(docker \w+|\w+)/.exec(text)![0];
    return {
      text: `\`${program}\` goes on until you end it, and does not read what you type. Ctrl-C ends it.`,
      interrupts: node,
    };
  }
  if (rest.some((word) => APART.test(word)) || isAtPrompt(printed)) return undefined;
  const made = madeBy(line, known);
  if (made?.State !== 'running') return undefined;
  const name = containerName(made.Names[0]);
  if (printed.endsWith('^C'))
    return {
      text: `The first process of a container need not heed Ctrl-C, and that of ${name} does not. The third Ctrl-C frees this terminal and leaves it running; a second terminal can end it:`,
      command: { node, slot: 1, text: `docker kill ${name}` },
    };
  return {
    text: `This terminal belongs to ${name} until Ctrl-C ends it. With -d, a container runs in the background.`,
    interrupts: node,
  };
};

export const onOpenQuote: Rule = ({ node, text }, { printed = '' }) => {
  if (!hasOpenQuote(text) || !/[\r\n]> [^\n]*$/.test(printed)) return undefined;
  return {
    text: 'A quote or a bracket is still open, and `>` asks for the rest of the line. Ctrl-C drops it, for a new try.',
    interrupts: node,
  };
};

/** Docker's own command, and what people try in order to get out: words, or Ctrl-C at an empty prompt. */
const WANTS_OUT = /\b(docker|exit|quit|q|leave|close|end|stop|bye): (command )?not found|[#$] \^C/i;

export const onContainerShell: Rule = ({ node, verb, rest }, { printed = '' }) => {
  const isInside = /^(run|exec)$/.test(verb) && rest.some((word) => /^-(it|ti)$/.test(word));
  if (!isInside || isAtPrompt(printed) || !WANTS_OUT.test(printed)) return undefined;
  return {
    text: `This is a shell inside the container, and Docker is outside. \`exit\` leads back to ${node}:`,
    command: { node, text: 'exit' },
  };
};
