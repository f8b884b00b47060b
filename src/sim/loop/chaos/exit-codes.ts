/**
 * Exit codes of failed chaos commands. The place of the wrong word decides, so a short form such as
 * "delay node1 200" fails with the same code as the full form with that word in the place of a node.
 */
import { nodesNamed } from './targets.ts';
import type { ChaosError, NodeNames } from './words.ts';

const JOINS = ['->', '=>', '<->', 'to', 'and'];

const isAboutLinks = (usage: string) => /^(?!probe|expire-suspicion)\S+ \[?A \[B/.test(usage);

/** The arguments where a verb's full form has nodes; undefined for one that is missing. */
function nodePlaces(usage: string, args: readonly string[]): (string | undefined)[] {
  const [first, second, third] = args;
  if (/^\S+ NAME /.test(usage)) return [second === 'on' || second === '@' ? third : second];
  if (/^(probe|expire-suspicion) /.test(usage)) return args.slice(0, 2);
  if (isAboutLinks(usage)) return [first, JOINS.includes(second ?? '') ? third : second];
  return /^(slow-disk|disk-full|skew|heartbeat) /.test(usage) ? [first] : [];
}

export function exitCodeOf(
  error: ChaosError,
  usage: string,
  args: readonly string[],
  { names, size }: NodeNames,
): 1 | 2 {
  // "all" stands for both ends of the links, and "-" is what the shell leaves of an arrow.
  if (isAboutLinks(usage) && (args[0] === 'all' || args[1] === '-')) return 2;
  for (const word of nodePlaces(usage, args)) {
    if (word === undefined) return 2;
    if (word === 'all' || nodesNamed(word, names, size).length === 0) return 1;
  }
  return error.exitCode;
}
