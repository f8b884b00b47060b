/**
 * Normalizes the output of the real and the simulated Compose for comparison, and lists the known
 * differences.
 */
import type { Release } from '../../src/api/versions/index.ts';
import type { ConfigCase, ConfigResult } from './run-config.ts';

/** Options of `docker compose config` for which the real program prints its lines in random order. */
const UNORDERED = ['--services', '--volumes', '--images', '--networks', '--variables'];

const sorted = (text: string) => text.split('\n').toSorted().join('\n');

/** Combines stdout, the exit code and stderr into one string. */
export function answerText({ args }: ConfigCase, { stdout, stderr, exit }: ConfigResult): string {
  const printed = args.some((word) => UNORDERED.includes(word)) ? sorted(stdout) : stdout;
  // Go iterates over maps in random order, so its warnings come in random order too.
  const said = sorted(stderr.replace(/time="[^"]*" /g, ''));
  // If Compose panics, compare only the panic's first line; the rest does not depend on the Compose file.
  const crash = /^panic: [^\n]*/m.exec(stderr)?.[0];
  return `${printed}\n--- ${exit}\n${crash ?? said}`;
}

interface Difference {
  readonly reason: string;
  /** The only release that has the difference. */
  readonly release?: Release;
  readonly isMet: (test: ConfigCase) => boolean;
}

const hasText = (test: ConfigCase, pattern: RegExp) =>
  Object.values(test.files).some((text) => pattern.test(text));

/** Known differences, mostly between 2.40.1, which can be installed, and 2.40.3, which is simulated. */
const KNOWN: readonly Difference[] = [
  {
    release: '28',
    reason: "2.40.1 names a provider's type `driver` in JSON, and hashes are taken over that",
    isMet: (test) =>
      hasText(test, /provider:/) && test.args.some((word) => /json|--hash/.test(word)),
  },
  {
    release: '28',
    reason: '2.40.1 takes a mount apart at the colon of `${NAME:-default}`',
    isMet: (test) => test.args.includes('--no-interpolate') && hasText(test, /\$\{\w+:.*:/),
  },
  {
    release: '28',
    reason: '2.40.1 takes what an extended file resets out of what that file gives itself',
    isMet: (test) => hasText(test, /extends: \{file/) && hasText(test, /!(?:reset|override)/),
  },
  {
    reason: "go-yaml loses its indentation behind some of Unicode's own line ends",
    isMet: (test) => hasText(test, /\u2028|\\u2028/),
  },
];

export function knownDifference(test: ConfigCase, release: Release): string | undefined {
  return KNOWN.find((known) => (known.release ?? release) === release && known.isMet(test))?.reason;
}
