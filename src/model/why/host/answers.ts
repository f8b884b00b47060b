/** The reason for a server's HTTP error. */
import type { Evidence, EvidenceOf } from '../../../api/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import { because } from '../finding.ts';
import type { Inquiry, Inspected } from '../inquiry.ts';
import { rule, type Answer } from '../rule.ts';
import { explainBrokenConnection } from './connections.ts';
import { explainUnknownScript } from './fastcgi.ts';
import { explainFatal } from './php.ts';
import { explainReason } from './reasons.ts';
import { explainAbsentFile } from './secret-variables.ts';
import { explainRefusalBefore } from './servers.ts';
import { causeAt, evidenceAt, siteOf, type Site } from './site.ts';

/** `probe` repeats the request. */
export async function explainAnswer(
  q: Inquiry,
  container: Inspected,
  {
    status,
    at,
    probe,
  }: { readonly status: number; readonly at: number; readonly probe?: string | undefined },
): Answer {
  const site = { ...siteOf(q, container, 'other'), at, probe };
  const script = status === 404 && (await explainUnknownScript(site));
  if (script) return script;
  const isNow = (each: Evidence) => each.firstAt <= at && Math.abs(at - each.at) < SECOND_US / 10;
  const large = status === 413 && (await evidenceAt(site, 'body-too-large')).findLast(isNow);
  if (large) return largeBody(site, large.fact);
  const entries = await evidenceAt(site, 'file-failed', 'exception', 'module-missing', 'rejected');
  const entry = entries.findLast(
    (each) => isNow(each) && (status >= 500 || each.fact.kind === 'file-failed'),
  );
  const failure = { at, cause: entry?.cause ?? -1, container: container.Id };
  const error = entry?.fact.kind === 'exception' ? entry.fact.message : '';
  const missing = entry?.fact.kind === 'file-failed' ? entry.fact.path : undefined;
  const own =
    status >= 500 &&
    ((await explainRefusalBefore(site, failure)) ??
      (await explainBrokenConnection(site, failure, error)) ??
      (await explainAbsentFile(
        site,
        ({ path }) => !entry || path === missing || error.includes(path),
      )));
  if (own) return own;
  const fatal = status >= 500 && (await evidenceAt(site, 'php-fatal')).findLast(isNow);
  if (!entry) return fatal ? explainFatal(site, fatal) : undefined;
  const { fact, program } = entry;
  const found = await explainReason(site, fact, program);
  const lacksIndex =
    fact.kind === 'file-failed' && fact.errno === 'ENOENT' && /\/index\.\w+$/.test(fact.path);
  return status === 403 && lacksIndex && program?.startsWith('nginx')
    ? because(noIndex(site), found)
    : found;
}

/** The server recorded that the request's body was over its limit. */
const largeBody = rule(
  'body over the limit',
  (site: Site, fact: EvidenceOf<'body-too-large'>['fact']) => causeAt(site, fact),
);

/** nginx answered 403 after it didn't find an index file. */
const noIndex = rule('directory has no index', (site: Site) => causeAt(site, { kind: 'no-index' }));
