/** Answers of both programs in a form in which what is alike is equal, and what is known to differ. */
import type { ConfigCase, ConfigResult } from './run-config';

/** What these print has no order in Go. */
const UNORDERED = ['--services', '--volumes', '--images', '--networks', '--variables'];

const sorted = (text: string) => text.split('\n').toSorted().join('\n');

/** One text: what was printed, the exit code, and what stood on stderr. */
export function answerText({ args }: ConfigCase, { stdout, stderr, exit }: ConfigResult): string {
  const printed = args.some((word) => UNORDERED.includes(word)) ? sorted(stdout) : stdout;
  // Go goes through mappings in any order, so its warnings come in any, too.
  const said = sorted(stderr.replace(/time="[^"]*" /g, ''));
  // Of a program that crashes only the first line is about the file.
  const crash = /^panic: [^\n]*/m.exec(stderr)?.[0];
  return `${printed}\n--- ${exit}\n${crash ?? said}`;
}

interface Difference {
  readonly reason: string;
  readonly isMet: (test: ConfigCase) => boolean;
}

const hasText = (test: ConfigCase, pattern: RegExp) =>
  Object.values(test.files).some((text) => pattern.test(text));

/** Mostly where 2.40.1, which can be installed, is not 2.40.3, which is simulated. */
const KNOWN: readonly Difference[] = [
  {
    reason: "2.40.1 names a provider's type `driver` in JSON, and hashes are taken over that",
    isMet: (test) =>
      hasText(test, /provider:/) && test.args.some((word) => /json|--hash/.test(word)),
  },
  {
    reason: '2.40.1 takes a mount apart at the colon of `${NAME:-default}`',
    isMet: (test) => test.args.includes('--no-interpolate') && hasText(test, /\$\{\w+:.*:/),
  },
  {
    reason: '2.40.1 takes what an extended file resets out of what that file gives itself',
    isMet: (test) => hasText(test, /extends: \{file/) && hasText(test, /!(?:reset|override)/),
  },
  {
    reason: "go-yaml loses its indentation behind some of Unicode's own line ends",
    isMet: (test) => hasText(test, /\u2028|\\u2028/),
  },
];

export function knownDifference(test: ConfigCase): string | undefined {
  return KNOWN.find(({ isMet }) => isMet(test))?.reason;
}
