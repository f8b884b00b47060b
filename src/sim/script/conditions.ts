/** The spellings of the conditions that a script waits for, and that a lab checks. */
import { parseCondition, SENTENCES, type Statement } from '../conditions/index.ts';
import type { Condition, NodeCommand } from './actions.ts';

/** Matches `ok COMMAND`. The command is taken verbatim, without normalization. */
const OK_CONDITION = /^(?:(node\d+) )?ok (.+)$/;
export const VOLUME_SENTENCE = /^volume ([\w.-]+) (exists|is gone) (?:on|from) (\w+)$/;

/** A condition that runs a command, because the nodes' displayed state doesn't have the answer. */
export function commandCondition(
  sentence: string,
): { script: NodeCommand; statement?: Statement } | undefined {
  const [, asked = 'node1', command] = OK_CONDITION.exec(sentence) ?? [];
  if (command !== undefined) return { script: { node: asked, text: command } };
  const values = VOLUME_SENTENCE.exec(sentence)?.slice(1);
  if (!values) return undefined;
  const [name, how, node] = values;
  const inspect = `docker volume inspect ${name}`;
  const text = how === 'exists' ? inspect : `docker volume ls && ! ${inspect}`;
  return {
    script: { node: node!, text },
    statement: { kind: 'volume data exists on node1', values },
  };
}

/** The node in `node2 service web 3/3`. It matters only to a driver that polls with `docker` commands. */
const ASKED_NODE = /^node\d+ (?=(service|tasks|update|node|manager|leader|lost)\b)/;

export function conditionOf(written: string): Condition | undefined {
  const sentence = plainSentence(written).replace(ASKED_NODE, '');
  if (parseCondition(sentence)) return { sentence };
  const command = commandCondition(sentence);
  return command && { sentence, script: command.script };
}

/**
 * The fixed words that appear in the sentence patterns of lab checks, as opposed to names that the author
 * fills in.
 */
const WORDS = new Set(SENTENCES.flatMap(([, { source }]) => source.match(/[a-z]{2,}/g) ?? []));

/**
 * Normalizes a check sentence before pattern matching: removes the list marker and trailing period,
 * lowercases keywords, and straightens quotes.
 */
export function plainSentence(written: string): string {
  const item = written.trim().replace(/^[-*+] +/, '');
  if (OK_CONDITION.test(item)) return item;
  const text = item.replace(/\.$/, '');
  const straight = text.replace(/[\u201c-\u201f]/g, '"');
  const at = straight.indexOf('"');
  const end = at < 0 ? straight.length : at;
  const words = straight.slice(0, end).split(/\s+/);
  const plain = words.map((word) => {
    const small = word.toLowerCase();
    return WORDS.has(small) || /^node\d+$/.test(small) ? small : word;
  });
  return plain.join(' ') + straight.slice(end);
}
