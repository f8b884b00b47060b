/** Calls that failed for the way they were written. */
import { commandLine } from '../recreate.ts';
import { firstOf, rule, type Answer } from '../rule.ts';
import type { FailedCall } from './failed.ts';
import { causeAt } from './site.ts';
import { explainSplitValue } from './split-argument.ts';

export function explainUsage(failed: FailedCall): Answer {
  // A pasted dash or a split value causes the parser's errors too, so those come last.
  return firstOf([pastedCharacter, splitValue, uppercaseName, parserError], failed);
}

const isBadImage = ({ rejected }: FailedCall) =>
  rejected?.fact.kind === 'rejected' && rejected.fact.why === 'bad-reference';

/** The client refused a call that has a typographic dash or quote. */
const pastedCharacter = rule('pasted dash or quote', (failed: FailedCall) => {
  const { site, call } = failed;
  const word =
    (call.usage || isBadImage(failed)) && call.words.find((text) => /^[–—]|[“”‘’]/.test(text));
  return word ? causeAt(site, { kind: 'typographic-character', word }) : undefined;
});

const splitValue = (failed: FailedCall) =>
  isBadImage(failed) ? explainSplitValue(failed.site, failed.call) : undefined;

/** The image that the call names has an uppercase letter in its repository. */
const uppercaseName = rule('uppercase image name', (failed: FailedCall) => {
  const word = imageOf(failed);
  if (!word || !/^[\w./-]*[A-Z][\w./-]*(:[\w.-]+)?$/.test(word)) return undefined;
  return causeAt(failed.site, { kind: 'uppercase-name', word });
});

function imageOf(failed: FailedCall): string | undefined {
  const { command, flags, args } = failed.call;
  if (command.endsWith('build')) return flags.find(([name]) => name === 'tag')?.[1];
  if (/^image (tag|pull|push)$/.test(command)) return args.at(-1);
  return isBadImage(failed) ? args[0] : undefined;
}

/** The client's parser refused a subcommand, a flag or the number of arguments. */
const parserError = rule('refused by the parser', ({ site, call, output }: FailedCall) => {
  const { usage, command, words, args } = call;
  // `docker build` is `docker buildx build` only where that plugin is installed.
  const name = words.includes('buildx') ? command : command.replace(/^buildx /, '');
  const help = commandLine(['docker', ...name.split(' ').filter(Boolean), '--help']);
  if (usage?.kind === 'unknown-command')
    return causeAt(site, { kind: 'unknown-subcommand', word: usage.word }, help);
  if (usage?.kind === 'bad-flag' && output)
    return causeAt(site, { kind: 'bad-flag', output }, help);
  if (usage?.kind !== 'argument-count') return undefined;
  if (command.endsWith('build') && args.length === 0)
    return causeAt(site, { kind: 'no-build-context' }, help);
  return causeAt(site, { kind: 'argument-count', command, count: args.length }, help);
});
