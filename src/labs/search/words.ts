/** The results of a search, as sentences. */
import { DEFAULT_STORE_API, TRIAL_LIMITS } from '../../api/index.ts';
import type { StoreProblem, StoreRequest, Violation } from '../../api/index.ts';
import { form, formatList, plural, t } from '../../i18n/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';

const MAX_QUOTE_LENGTH = 60;
const MAX_FILES = 3;

/** A program's output, fit for one line. */
function quoted(text = ''): string {
  // Direction marks would reverse the rest of the sentence.
  const line = text
    .replace(/\p{Bidi_Control}/gu, '')
    .replace(/[\s\p{Cc}]+/gu, ' ')
    .trim();
  return line.length > MAX_QUOTE_LENGTH ? `${line.slice(0, MAX_QUOTE_LENGTH - 1)}…` : line;
}

function returned({ node, value }: StoreRequest): string {
  const text = quoted(value);
  return value === undefined ? t`${node} had no value.` : t`${node} returned “${text}”.`;
}

function returnedLater({ node, value }: StoreRequest): string {
  const text = quoted(value);
  return value === undefined
    ? t`Later, ${node} had no value.`
    : t`Later, ${node} returned “${text}”.`;
}

const saved = ({ node, value }: StoreRequest) => t`${node} said that “${value}” was saved.`;

function afterLoss({ reads }: Violation & { kind: 'lost' }): string {
  const [value, ...others] = new Set(reads.map((read) => read.value));
  if (others.length > 0) return t`Later, no replica returned it.`;
  return value === undefined
    ? t`Later, no replica had a value.`
    : t`Later, every replica returned “${value}”.`;
}

/** What became of a request that failed. */
function failed({ node, method, path, key, status, failure, answer }: StoreRequest): string {
  const request = `${method} ${path.replace(key ?? /[^/]+$/, 'KEY')}`;
  const seconds = TRIAL_LIMITS.requestUs / SECOND_US;
  const text = quoted(answer);
  if (failure === 'timeout') return t`${node} didn't answer ${request} within ${seconds} seconds.`;
  if (failure === 'refused')
    return t`${node} refused the connection, so its replica isn't running or isn't listening.`;
  if (failure && text && !text.startsWith('HTTP/'))
    return t`${node} answered ${request} with “${text}”, which isn't HTTP.`;
  if (failure)
    return t`${node} closed the connection before it had answered ${request}. Its replica may have crashed.`;
  return t`${node} answered ${request} with status ${status}.`;
}

/** What a client saw, against the promise, and the files that lost unsynced writes meanwhile. */
export function violationText(violation: Violation): string {
  const { unsynced = [] } = violation;
  if (unsynced.length === 0) return observed(violation);
  const nodes = formatList([...new Set(unsynced.map(({ node }) => node))]);
  const paths = [...new Set(unsynced.flatMap(({ files }) => files))];
  const files = formatList(paths.slice(0, MAX_FILES).map(quoted));
  return `${observed(violation)} ${t`When the power failed on ${nodes}, writes to ${files} were lost, because they hadn't been synced.`}`;
}

function observed(violation: Violation): string {
  const seconds = TRIAL_LIMITS.recoveryUs / SECOND_US;
  switch (violation.kind) {
    case 'lost':
      return `${saved(violation.write)} ${afterLoss(violation)}`;
    case 'disagree':
      return [
        t`The replicas still disagreed after healing.`,
        ...violation.reads.map(returned),
      ].join(' ');
    case 'outdated': {
      const { newer, read } = violation;
      return `${newer.kind === 'write' ? saved(newer) : returned(newer)} ${returnedLater(read)}`;
    }
    case 'invented':
      return `${returned(violation.read)} ${t`No client had written that value.`}`;
    case 'refused':
      return `${failed(violation.request)} ${t`Nothing was broken at the time.`}`;
    case 'not-recovered':
      return `${t`The store hadn't recovered ${seconds} seconds after healing.`} ${failed(violation.request)}`;
  }
}

function badAnswer({ request, expected, api }: StoreProblem & { kind: 'bad-answer' }): string {
  const { kind, status, isAnswered, referrals, answer } = request;
  const { field, absent } = api ?? DEFAULT_STORE_API;
  const valueRule =
    field === undefined
      ? t`A read must return the written value, and nothing else.`
      : t`A read must return JSON with the written value in the field “${field}”.`;
  if (expected !== undefined && isAnswered)
    return `${saved({ ...request, value: expected })} ${returnedLater(request)} ${valueRule}`;
  if (status === undefined) return failed(request);
  const text = quoted(answer);
  const rule = () => {
    if (referrals) return t`The client followed it, but found no leader.`;
    if (kind === 'write') return t`A store acknowledges a write with a 2xx status.`;
    if (expected !== undefined) return valueRule;
    return absent === DEFAULT_STORE_API.absent
      ? t`A store answers 200 with the value, or 404 if the key is absent.`
      : t`The key was absent, so the answer had to match “${absent}”.`;
  };
  const body = text === '' || text.startsWith('<') ? [] : [t`Its body was “${text}”.`];
  return [failed(request), ...body, rule()].join(' ');
}

/** Why no trial was played, or why one has no verdict. */
export function problemText(problem: StoreProblem): string {
  const { minReplicas: least, maxReplicas: most } = TRIAL_LIMITS;
  switch (problem.kind) {
    case 'replica-count': {
      const { port, count, cause } = problem;
      const rule = t`A store needs ${least} to ${most} nodes that publish port ${port} in host mode. This one has ${count}.`;
      if (!cause) return rule;
      return cause.kind === 'mesh'
        ? `${rule} ${t`${cause.service} uses the routing mesh, so a client can't choose its replica. Publish the port with mode=host.`}`
        : `${rule} ${t`A task of ${cause.service} failed: ${cause.error}`}`;
    }
    case 'no-replica':
      return t`The trials need a replica on ${problem.node}.`;
    case 'bad-answer':
      return badAnswer(problem);
    case 'undeployed':
      return problem.reason;
    case 'unplayable':
      return t`Trials can't be played on this cluster.`;
    case 'not-simulated':
      return t`No verdict, because the store met something that Drydock doesn't simulate: ${problem.text}`;
    case 'majority-down':
      return t`No verdict, because Swarm replaced the replica on ${problem.node}, so more than a minority was down at once.`;
    case 'not-restarted':
      return t`No verdict, because nothing restarted the replica on ${problem.node}. Use a global service or a restart policy.`;
    case 'too-much-work':
      return t`No verdict, because the store did too much work to simulate. Look for a loop that never waits.`;
  }
}

export const noFailureText = (count: number): string =>
  plural(count, form`No failure in ${count} trial`, form`No failure in ${count} trials`);

export const syncUntestedText = (): string =>
  t`The loss of unsynced writes wasn't tested: Drydock simulates it only for files that Python, Node or Go programs write.`;
