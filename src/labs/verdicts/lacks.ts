/** Signs that a command needed something that Drydock lacks. */
import {
  BUILT_NOTICE,
  HISTORY_NOTICE,
  INSECURE_NOTICE,
  NOTICES,
  noticeKind,
  repositoryName,
  withoutDigest,
  VERSION_NOTICE,
  type RaisedNotice,
} from '../../api/index.ts';
import type { ClusterModel } from '../../model/index.ts';
import type { Link } from '../../model/why/index.ts';
import { refusalIn, type Typed } from './typist.ts';
import type { Lack } from './verdict.ts';

/** Clients of other orchestrators and clouds, which no step in prose could make work here. */
const OTHER_PLATFORM = /^(kubectl|helm|minikube|podman|docker-machine|aws|az|gcloud)$/;

/** Whether a real swarm can be that large depends on its host. */
const SIZE_LIMIT = /\bmore than \d/;

/** These come with a command that Drydock carries out, so they don't explain a failure. */
const isRemark = ({ subject, text }: RaisedNotice) =>
  ['docker login', BUILT_NOTICE, HISTORY_NOTICE, INSECURE_NOTICE, VERSION_NOTICE].includes(
    subject,
  ) || Object.values<string>(NOTICES).includes(text);

const ofNotice = (notice: RaisedNotice | undefined): Lack | undefined =>
  notice && { reason: { kind: 'notice', notice }, realMode: 'unknown' };

/** A "not simulated" error. Only the engine's is recorded; other programs just print theirs. */
export function refusedFeature({ facts, answer, notices }: Typed): Lack | undefined {
  const output = refusalIn(answer);
  if (output === undefined) return undefined;
  const offer = notices.findLast((notice) => noticeKind(notice) === 'offer');
  if (offer) return ofNotice(offer);
  const isEngines = facts?.apiErrors.some(({ status }) => status === 501);
  return {
    reason: { kind: 'output', output: output.trim() },
    realMode: isEngines && !SIZE_LIMIT.test(output) ? 'yes' : 'unknown',
  };
}

/** The player never downloads a repository, but the learner can allow that. */
export const needsGitHub = ({ facts, answer }: Typed) =>
  answer.includes('no snapshot') &&
  facts?.programs.flat().some((word) => repositoryName(word)?.startsWith('github.com/'));

/** The lack behind a failure. A notice is raised only once, so an earlier one counts if the error names it. */
export function lackBehind(
  { facts, notices, answer }: Typed,
  links: readonly Link[],
  allNotices: readonly RaisedNotice[],
): Lack | undefined {
  for (const { fact } of links) {
    const reason = { kind: 'fact', fact } as const;
    // The reader may have built an image without a namespace on another page.
    if (/^registry-(lacks|no-internet)$/.test(fact.kind) && 'image' in fact)
      return String(fact.image).includes('/') ? { reason, realMode: 'with-image' } : undefined;
    if (fact.kind === 'internet-simulated') return { reason, realMode: 'unknown' };
  }
  const fact = links.at(-1)?.fact;
  if (fact && facts?.notFound.some(([name = '']) => OTHER_PLATFORM.test(name)))
    return { reason: { kind: 'fact', fact }, realMode: 'unknown' };
  const repeated = allNotices.filter(({ subject }) => mentions(answer, subject));
  return ofNotice([...repeated, ...notices].findLast((notice) => !isRemark(notice)));
}

export const placeholdersIn = ({ detailed }: ClusterModel) =>
  detailed.flatMap(({ engine }) => engine?.containers.filter((each) => each.isPlaceholder) ?? []);

/** The placeholder that a successful command built, started or reached. `known` has earlier ones' states. */
export function placeholderBehind(
  { facts, notices }: Typed,
  model: ClusterModel,
  known: ReadonlyMap<string, string>,
): Lack | undefined {
  const reached = facts?.requests.map(({ hop }) => hop?.step === 'accept' && hop.container);
  const isStarted = (id: string, state: string) =>
    !known.has(id) || (known.get(id) === 'exited' && state === 'running');
  const container = placeholdersIn(model).find(
    ({ id, state }) => reached?.includes(id) || (facts?.changeCount && isStarted(id, state)),
  );
  if (!container) return ofNotice(notices.find((notice) => noticeKind(notice) !== 'other'));
  const image = withoutDigest(container.record.Image);
  return { reason: { kind: 'placeholder', image }, realMode: 'with-image' };
}

const wordsOf = (text: string) => ` ${text.match(/[\w-]+(\.[\w-]+)*/g)?.join(' ') ?? ''} `;
export const mentions = (text: string, name: string): boolean =>
  /\w/.test(name) && wordsOf(text).includes(wordsOf(name));
