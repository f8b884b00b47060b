/** A flag's value with an unquoted space, whose rest Docker took as the image. */
import type { DockerCall } from '../../commands/facts.ts';
import type { Finding } from '../finding.ts';
import { retryFix } from '../retry.ts';
import { rule } from '../rule.ts';
import { causeAt, type Site } from './site.ts';
import { isKnownImage, meantImage } from './typos.ts';

/** The flags of `docker run` and `docker service create` whose values may have spaces. */
const FREE_TEXT =
  /^(env|env-file|label|container-label|volume|mount|workdir|health-cmd|constraint)$/;

/** Images whose bare name is more likely the command of an image that is missing. */
const RUNTIMES = /^(python|node|php|ruby|docker)$/;

const looksLikeImage = ({ q }: Site, word: string) =>
  isKnownImage(q, word) || meantImage(q, word) !== undefined || /^[a-z\d][\w.-]*[:/]\w/.test(word);

/** The refused or missing image follows a flag with free text, and a known image comes later. */
export const explainSplitValue = rule(
  'value split at a space',
  (site: Site, call: DockerCall): Finding | undefined => {
    const { command, words, args, flags } = call;
    const [flag = '', value = ''] = flags.at(-1) ?? [];
    const [word = ''] = args;
    if (!/ (run|create)$/.test(command) || !FREE_TEXT.test(flag)) return undefined;
    // The value ends where the real image or the next of Docker's flags begins.
    const end = args.findIndex(
      (arg, i) => i > 0 && (isKnownImage(site.q, arg) || /^--?[a-z]/.test(arg)),
    );
    const hasImage = args.slice(1).some((arg) => isKnownImage(site.q, arg) && !RUNTIMES.test(arg));
    const isPath = flag === 'volume' && !value.includes(':') && word.includes(':/');
    if (!isPath && (!hasImage || looksLikeImage(site, word))) return undefined;
    const last = words.length - args.length - 1;
    const count = isPath ? 1 : end;
    const joined = words.toSpliced(last, count + 1, words.slice(last, last + count + 1).join(' '));
    return causeAt(
      site,
      { kind: 'split-argument', value, word },
      undefined,
      retryFix(site.q, call, { words: joined }),
    );
  },
);
