/** The entry point of explanations. */
import { withErrors } from './action.ts';
import type { Chain, Subject } from './chain.ts';
import { safestFirst } from './erasures.ts';
import { suspectedFaults } from './experiment.ts';
import { hasFact, type Finding } from './finding.ts';
import { withHistory } from './history/index.ts';
import { HOST_RULES } from './host/index.ts';
import { Inquiry, type Failure, type Source } from './inquiry.ts';
import { withinFiles } from './learner-files.ts';
import { NET_RULES } from './net/index.ts';
import { withPrices } from './prices.ts';
import { withRefusedSetting } from './refused-settings.ts';
import { withUsableCommand } from './removed.ts';
import { endsInQuote, hasOpenEnd } from './restatements.ts';
import { withServerCause } from './server/index.ts';
import { inStackFiles } from './stack-fixes.ts';
import { FOLDER_RULES } from './swarm/folder.ts';
import { UNRECORDED_RULES } from './unrecorded/index.ts';
import type { Fact } from './words.ts';

const AREAS = [
  // The others would take a node with a broken swarm folder for one that has left or was stopped.
  FOLDER_RULES,
  HOST_RULES,
  NET_RULES,
  // These only infer what the others have on record.
  UNRECORDED_RULES,
];
/** The most candidates for the latest failure that are examined. Some may have recovered. */
const MAX_CANDIDATES = 8;

/** Explains a subject, or the latest failure. It only reads, so it never changes a run. */
export async function explain(source: Source, subject?: Subject): Promise<Chain<Fact>> {
  const q = new Inquiry(source, AREAS);
  if (subject?.name !== undefined) return chainOf(q, subject, await q.explain(subject));
  const failures = (await Promise.all(AREAS.map(async (area) => area.failures?.(q) ?? [])))
    .flat()
    .filter((each) => !subject || each.subject.type === subject.type)
    .filter((each) => !subject?.node || (each.subject.node ?? subject.node) === subject.node)
    .sort((a, b) => b.at - a.at);
  for (const failure of failures.slice(0, MAX_CANDIDATES)) {
    const finding = await q.explain(failure.subject);
    if (finding && !(await isOutdated(q, failure, finding)))
      return chainOf(q, failure.subject, finding);
  }
  return chainOf(q, subject ?? { type: 'command' }, subject && (await q.explain(subject)));
}

/** A deleted volume or a cache miss is no failure, and is old news once the user has worked on an image. */
async function isOutdated(q: Inquiry, { at, subject, cause }: Failure, finding: Finding) {
  const isWiped =
    finding.links[0]?.fact.kind === 'data-gone' && hasFact(finding, 'volume-deleted-by');
  if (!isWiped && !(subject.type === 'build' && at < 0)) return false;
  const container = await q.container(subject.node ?? '', subject.name);
  const since = container ? (await q.creatorOf(container))?.id : cause;
  return q.source.commands?.some(
    ({ id, docker }) =>
      id > (since ?? Infinity) && docker.some(({ command }) => /\b(build|push|tag)$/.test(command)),
  );
}

async function chainOf(
  q: Inquiry,
  subject: Subject,
  finding: Finding | undefined,
): Promise<Chain<Fact>> {
  if (!finding) return { subject, verdict: 'no-failure', links: [], fixes: [] };
  const judged = hasOpenEnd(finding) ? { ...finding, isCause: false } : finding;
  const traced = await withHistory(q, await withServerCause(q, subject, judged));
  const whole = await withinFiles(q, await withRefusedSetting(q, subject, traced));
  const { fixes, symptom } = await withErrors(q, subject, {
    ...finding,
    ...whole,
    fixes: safestFirst(q.model, await inStackFiles(q, whole.fixes.map(withPrices))),
  });
  const links = await Promise.all(whole.links.map((link) => withUsableCommand(q, link)));
  const faults = suspectedFaults(q, subject, links);
  const found = {
    subject,
    links,
    fixes,
    ...(symptom && faults[0] && { suspects: { ...symptom, faults } }),
  };
  if (whole.isCause && endsInQuote(whole)) return { ...found, verdict: 'unknown', isQuote: true };
  return { ...found, verdict: whole.isCause ? 'cause' : 'unknown' };
}
