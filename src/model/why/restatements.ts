/** Facts that only repeat an error. A chain that ends in one has the verdict `unknown`. */
import type { Finding } from './finding.ts';
import type { Fact } from './words.ts';

/** These say that something is missing or refused, and leave open why. An earlier change may explain them. */
const OPEN_ENDS = new Set<Fact['kind']>([
  'file-missing',
  'is-directory',
  'not-directory',
  'module-missing',
  'login-password',
  'login-user',
  'login-database',
  'table-missing',
  'needs-running',
  'service-down',
]);

/** These quote an error, or put it in other words. It is certain that it was the reason, but that adds nothing. */
const QUOTES = new Set<Fact['kind']>([
  'argument-count',
  'bad-flag',
  'bad-value',
  'config-file',
  'config-invalid',
  'config-line',
  'copy-source-missing',
  'daemon-config',
  'dockerfile-syntax',
  'no-container',
  'no-copy-source',
  'no-env-file',
  'no-npm-script',
  'no-stage',
  'no-volume',
  'not-listed',
  'not-on-host',
  'query-refused',
  'registry-no-tag',
  'script-syntax',
  'uncaught',
  'unknown-subcommand',
]);

const endsIn =
  (kinds: ReadonlySet<Fact['kind']>) =>
  ({ links }: Finding): boolean =>
    links.slice(-1).some(({ fact }) => kinds.has(fact.kind));

export const hasOpenEnd = endsIn(OPEN_ENDS);
export const endsInQuote = endsIn(QUOTES);
