/**
 * Failed pulls on real nodes. The cluster's Docker Hub records why it failed them. For another registry, there
 * is only the answer that the engine quotes.
 */
import { registryHost, type PullFailure, type TimedPull } from '../../../api/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import type { TaskFacts } from '../../cluster/facts.ts';
import { flagValues, type CommandFacts, type DockerCall } from '../../commands/facts.ts';
import { because, cause, hasFact, link, type Finding } from '../finding.ts';
import { commandFailed, failedPart } from '../host/commands.ts';
import { explainRegistry } from '../host/images.ts';
import { explainTypo, meantImage } from '../host/typos.ts';
import type { Inquiry } from '../inquiry.ts';
import { rule, type Answer } from '../rule.ts';
import { imageOf, isPullOf, pullsDuring, recordedPulls } from '../server/pull-record.ts';

/** The commands whose first argument is the image that they pull. */
const NAMES_IMAGE = /^(container (run|create)|image pull|manifest inspect)$/;
const MAY_PULL = /build|compose|plugin/;
/** A failed pull ends a build or a script at once. */
const ENDS_WITHIN_US = 2 * SECOND_US;
/** A node on another host has another clock. */
const SKEW_MS = 1000;
/** Older engines reject a task with this, whatever kept them from pulling. */
const NO_IMAGE = /^No such image/;
const NOT_FOUND =
  /pull access denied|manifest unknown|(resolve reference|manifest for) .*not found/;

const isAbsent = (failure: PullFailure | undefined) =>
  failure === 'no-access' || failure === 'no-tag';

/** The cluster's Docker Hub recorded why it didn't supply an image that may well exist. */
export const explainHubFailure = rule(
  'pull failed on the server',
  (node: string, image: string, failure: PullFailure): Finding | undefined => {
    if (failure === 'no-access' || failure === 'no-tag') return undefined;
    const kind = failure === 'login-limit' ? 'registry-rate-limit' : (`server-${failure}` as const);
    return cause(link({ kind, image }, node, `docker pull ${image}`));
  },
);

export async function failedPull(q: Inquiry, command: CommandFacts): Answer {
  const failed = commandFailed(q, command);
  const { call } = failedPart(command);
  if (!failed || call?.usage || call?.isRemote) return undefined;
  const { image, failure } = (await recordedFor(q, command, call)) ?? quotedIn(q, command) ?? {};
  if (!image || !failure) return undefined;
  const refused = explainHubFailure(command.node, image, failure);
  if (refused) return because(failed.symptom, refused);
  // An online server has asked the real Docker Hub.
  const mayExist = (q.source.reach ?? 'offline') === 'offline' && !registryHost(image);
  const why = failure === 'no-tag' ? failure : 'no-repository';
  const found = await explainRegistry(failed.site, { kind: 'pull-failed', why, image, mayExist });
  const isUnknown = hasFact(found, 'registry-lacks', 'registry-no-repository', 'registry-no-tag');
  const meant = isUnknown ? meantImage(q, image) : undefined;
  const typo = call && explainTypo(failed.site, call, [image, meant], 'docker images');
  const isMistyped = !typo && hasFact(found, 'registry-no-tag');
  return because(
    failed.symptom,
    isMistyped ? missingTag(command.node, image) : because(found, typo),
  );
}

/** The registry answered 404, although an engine's "manifest unknown" mentions no tag. */
const missingTag = rule('tag missing in a real registry', (node: string, image: string) =>
  cause(link({ kind: 'server-no-tag', image }, node, `docker pull ${image}`)),
);

async function recordedFor(q: Inquiry, command: CommandFacts, call: DockerCall | undefined) {
  // With `--platform`, the engine wants another variant than the server's.
  const hasPlatform = call && flagValues(call, 'platform').length > 0;
  const failures = (await pullsDuring(q, command)).filter(
    ({ failure }) => failure && !(hasPlatform && failure === 'no-platform'),
  );
  if (call && NAMES_IMAGE.test(call.command)) {
    const [image = ''] = call.args;
    // Any other status of `docker run` is its container's.
    if (call.command === 'container run' && call.status !== 125) return undefined;
    const own = failures.findLast((pull) => isPullOf(pull, image));
    return own && { image, failure: own.failure };
  }
  const words = call ? [call.command] : (command.programs.at(-1) ?? []);
  if (!(call ? MAY_PULL : /docker/).test(words.join(' '))) return undefined;
  const { error, endedAt = Infinity } = command;
  const isItsOwn = (pull: TimedPull) =>
    error.includes(pull.repository) ||
    // A service keeps pulling in the background, and Compose builds an image that it couldn't pull.
    (!q.model.services.some(({ image }) => isPullOf(pull, image)) &&
      (!isAbsent(pull.failure) || error.includes('docker.io')));
  const last = failures.findLast((pull) => pull.at > endedAt - ENDS_WITHIN_US && isItsOwn(pull));
  return last && { image: imageOf(last), failure: last.failure };
}

function quotedIn(q: Inquiry, { apiErrors }: CommandFacts) {
  const error = apiErrors.at(-1);
  if (error?.action !== 'pull' || !NOT_FOUND.test(error.message)) return undefined;
  // An older simulator build has no record either.
  if (q.source.reach && !registryHost(error.name)) return undefined;
  const failure: PullFailure = error.message.includes('access denied') ? 'no-access' : 'no-tag';
  return { image: error.name, failure };
}

/** What a simulated node would have recorded about a rejected task's pull. Its status is 0 unless it is 404. */
export async function taskPull(q: Inquiry, { record }: TaskFacts) {
  const image = record.Spec.ContainerSpec?.Image ?? '';
  const { Err: error = '', Timestamp } = record.Status;
  const fromMs = Date.parse(record.CreatedAt) - SKEW_MS;
  const toMs = Date.parse(Timestamp) + SKEW_MS;
  const failure = (await recordedPulls(q)).findLast(
    (pull) => pull.failure && pull.unixMs >= fromMs && pull.unixMs <= toMs && isPullOf(pull, image),
  )?.failure;
  const isMissing = failure ? isAbsent(failure) : NOT_FOUND.test(error);
  if (!failure && !isMissing && !NO_IMAGE.test(error)) return undefined;
  const status = isMissing ? 404 : 0;
  const fact = { kind: 'task-pull-failed', image, status, hasCredentials: false } as const;
  return { fact, failure, at: 0, firstAt: 0, count: 1, cause: 0 };
}
