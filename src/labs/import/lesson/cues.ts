/**
 * What a lesson's prose says about the place of the commands below it. Each pattern needs an instruction, because
 * prose also describes containers and nodes. An author settles other cases with a comment.
 * Untranslated: it has only patterns.
 */
import { promptAfter } from '../../commands/prompts.ts';
import { withoutFences } from '../../format/fences.ts';
import { sentencesOf } from './instructions.ts';

export interface Cues {
  /** The host as the lesson names it. */
  host?: string;
  /** The sentence may only say where something runs, and not where to type. */
  isHostWeak?: boolean;
  terminal?: 'new' | 'second' | 'other' | 'first';
  side?: 'inside' | 'outside' | undefined;
  /** The side is `outside` because the reader leaves a container, and not only because the host is named. */
  leaves?: boolean;
  /** The reader may have left a container here. */
  mayLeave?: boolean;
  interrupts?: boolean;
  /** A command in a sentence that opens a container's prompt. */
  opener?: string;
  /** The sentences that ask for nodes to join the swarm. */
  joining?: string;
}

const LEAD = String.raw`^\W*(?:(?:now|then|next|first|finally|and|so|let's|go ahead and|for \w+),? )*`;
const order = (words: string) => new RegExp(LEAD + words, 'i');

const HOST = String.raw`\W{0,3}(?:the |your )?((?:node|worker|manager)[ -]?[1-5]\b(?!\.\d|-\w)|(?:manager|worker)\b(?! nodes))`;
const AT_HOST = order(
  String.raw`(?:(?:back )?(?:on|from|in)|(?:switch|go|move|return|click|connect|ssh|log ?in|head)(?: back| over)? (?:on|to|into))${HOST}`,
);
const RUN_ON_HOST = new RegExp(
  String.raw`\b(?:run|type|execute|enter|paste)\b.{0,60} (?:on|from)${HOST}(?: node)?\W*$`,
  'i',
);
const RUN_SPAN_ON_HOST = new RegExp(
  String.raw`\b(?:run|running|type|execute|use)\b[^\x60]{0,20}\x60[^\x60]+\x60(?: commands?)?(?: again)? (?:on|from)${HOST}`,
  'i',
);

const TERMINAL = String.raw` (?:terminal|shell|console|consola)\b`;
const TERMINALS = [
  ['first', `\\b(?:first|original|primer[oa]?|primeiro|premier|ersten)${TERMINAL}`],
  ['second', `\\b(?:second|segund[oa]|zweiten)${TERMINAL}(?! (?:in|inside|into) )`],
  ['other', `\\b(?:the other|the previous)${TERMINAL}`],
  [
    'new',
    `\\b(?:another|new|third|separate|different|otr[oa]|nuev[oa]|outro|novo|autre|nouveau|anderen|neuen)${TERMINAL}(?! (?:in|inside|into) )`,
  ],
] as const;

const ALTERNATIVE = /\balternatively\b/i;

const CONTAINER = String.raw`(?:the|your|this|that) (?:\S+ ){0,2}container\b`;
const INSIDE = [
  order(String.raw`(?:(?:from|back|once|while|still) )?(?:inside|within|in)(?: of)? ${CONTAINER}`),
  new RegExp(
    String.raw`\b(?:run|running|type|execute|enter)(?: this| these| the following)?(?: commands?)? (?:inside|within|in) ${CONTAINER}\W*$`,
    'i',
  ),
];
const ON_HOST = order(
  String.raw`(?:(?:back )?(?:on|from) (?:the|your) (?:host|local machine)|outside(?: of)? ${CONTAINER})`,
);
/** "Leave that shell open" says the opposite. */
const STAYS = String.raw`(?!(?: \S+){0,3} (?:open|running)\b(?! container))`;
const LEAVES = [
  order(
    String.raw`(?:exit|leave${STAYS}|quit|close|log out|detach)(?: out)?(?: of| from)? (?:(?:\S+ ){0,3}(?:container|shell|session|client|prompt)|by|with)\b`,
  ),
  order(String.raw`(?:type|run|press|use|enter) \W*(?:exit|(?:ctrl|control)\W{1,3}d)\b`),
  /\b(?:ctrl|control)\W{1,3}p\b.{0,8}\b(?:ctrl|control)\W{1,3}q\b/i,
];
const MAY_LEAVE = new RegExp(
  String.raw`\x60exit\x60|\b(?:ctrl|control)\W{1,3}d\b|\b(?:exit|leave${STAYS}) (?:the|your) `,
  'i',
);
const INTERRUPTS = /\b(?:ctrl|control)\W{1,3}c\b/i;
const JOINS = /`docker swarm join`|\bjoin(?:-token)?\b/i;
const SENTENCE_MAX = 500;

/** Adds the cues of a piece of prose. A later sentence overrides an earlier one. */
export function readCues(markdown: string, cues: Cues): void {
  const paragraphs = withoutFences(markdown).replace(/^ {4,}\S+ {3}.*/gm, '');
  for (const paragraph of paragraphs.split(/\n\s*\n|\n(?= *(?:[-*]|\d+\.) )/)) {
    // "In the container, ..." introduces only the block right below it.
    if (cues.side === 'inside' && paragraph.trim() !== '') cues.side = undefined;
    for (const sentence of sentencesOf(paragraph.replace(/^\s*\d+\. /, '').replace(/\s+/g, ' ')))
      readSentence(sentence.slice(0, SENTENCE_MAX), cues);
  }
}

function readSentence(sentence: string, cues: Cues): void {
  const strong = AT_HOST.exec(sentence)?.[1];
  const weak = (RUN_SPAN_ON_HOST.exec(sentence) ?? RUN_ON_HOST.exec(sentence))?.[1];
  const host = strong ?? weak;
  if (host !== undefined) Object.assign(cues, { host, isHostWeak: strong === undefined });
  const terminal = TERMINALS.find(([, words]) => new RegExp(words, 'i').test(sentence))?.[0];
  if (terminal && !ALTERNATIVE.test(sentence)) cues.terminal = terminal;
  const leaves = LEAVES.some((pattern) => pattern.test(sentence));
  if (leaves) cues.leaves = true;
  if (leaves || ON_HOST.test(sentence)) cues.side = 'outside';
  else if (INSIDE.some((pattern) => pattern.test(sentence))) cues.side = 'inside';
  else if (MAY_LEAVE.test(sentence)) cues.mayLeave = true;
  if (INTERRUPTS.test(sentence)) cues.interrupts = true;
  if (JOINS.test(sentence)) cues.joining = `${cues.joining ?? ''} ${sentence}`;
  for (const [, span] of sentence.matchAll(/`((?:docker|podman) [^`\p{C}]+)`/gu))
    if (promptAfter(span!)) cues.opener = span!;
}
