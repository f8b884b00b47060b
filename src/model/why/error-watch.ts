/**
 * The rule for every tried fix: the user's own action no longer gives the error, and no new error replaces it.
 * It goes by the copy's evidence, because a client may print an error and exit with 0, or start and then crash.
 */
import type { ContainerSummary, Evidence, LookAnswer } from '../../api/index.ts';
import type { Sandbox } from '../../host/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import type { ServiceFacts } from '../cluster/facts.ts';
import { modelOf } from '../cluster/model.ts';
import type { Fix, NodeCommand } from './chain.ts';
import { isHandled } from './handled.ts';
import { Inquiry } from './inquiry.ts';

/** The pause before each search for errors, in seconds. The second lets a client outlast its server's startup. */
const PAUSES = [10, 30];
/** A container has recovered from a crash once it has run for this long. */
const RECOVERED_US = 15 * SECOND_US;
const PREFETCHED = ['/xray/evidence', '/containers/json?all=1'];
const MAX_PREFETCHED_NODES = 7;

interface Seen extends Evidence {
  readonly node: string;
  /** The container's service or name, which its successor shares. */
  readonly owner: string;
  /** The same for each repetition of an error. */
  readonly gist: string;
}

/** Errors that end a container's work. */
const isFatal = ({ fact }: Evidence) =>
  fact.kind === 'start-failed' ||
  fact.kind === 'turned-unhealthy' ||
  (fact.kind === 'container-exited' && fact.by === 'itself' && fact.status !== 0) ||
  (fact.kind === 'process-finished' && fact.left.length > 0);

/** Errors that a client may swallow. */
const isQuiet = ({ fact, program }: Evidence) =>
  fact.kind === 'login-refused' ||
  fact.kind === 'table-missing' ||
  fact.kind === 'php-fatal' ||
  (fact.kind === 'request-failed' && program !== 'dockerd');

const ownerOf = ({ Labels, Names }: ContainerSummary) =>
  Labels['com.docker.swarm.service.name'] ?? Labels['com.docker.compose.service'] ?? Names[0] ?? '';

function gistOf({ fact }: Evidence) {
  if (fact.kind === 'request-failed')
    return [fact.outcome, fact.status, fact.dial.host, fact.dial.port];
  if (fact.kind === 'login-refused') return [fact.why, fact.user, fact.database];
  return fact.kind === 'turned-unhealthy' ? fact.kind : fact;
}

/** A sandbox takes one step at a time, and each costs a report. */
async function inquiryOn(sandbox: Sandbox, seconds: number) {
  const { report, now } = await sandbox.step({ forUs: seconds * SECOND_US });
  const model = modelOf(report);
  const looks = model.nodes
    .slice(0, MAX_PREFETCHED_NODES)
    .flatMap(({ name }) => PREFETCHED.map((path) => ({ node: name, path })));
  const { answers = [] } = await sandbox.step({ looks, isQuick: true });
  let latest: Promise<unknown> = Promise.resolve();
  const look = (node: string, { path }: { readonly path: string }): Promise<LookAnswer> => {
    const known = answers[looks.findIndex((each) => each.node === node && each.path === path)];
    if (known) return Promise.resolve(known);
    const step = latest.then(() => sandbox.step({ looks: [{ node, path }], isQuick: true }));
    latest = step;
    return step.then(({ answers: [answer] = [] }) => {
      if (!answer) throw new Error(`no answer for ${path}`);
      return answer;
    });
  };
  return { q: new Inquiry({ model, look }, []), now };
}

async function read(sandbox: Sandbox, seconds = 0) {
  const { q, now } = await inquiryOn(sandbox, seconds);
  const errors: Seen[] = [];
  const running: ContainerSummary[] = [];
  for (const { name: node } of q.model.nodes) {
    const containers = await q.containers(node);
    running.push(
      ...containers.filter(({ State, Status }) => State === 'running' && !/unhealthy/.test(Status)),
    );
    for (const entry of await q.evidence(node)) {
      const container = containers.find(({ Id }) => Id === entry.container);
      // A build step's failed requests count only by the build's result.
      if (!isFatal(entry) && !(isQuiet(entry) && (container || entry.isByCommand))) continue;
      const owner = container ? ownerOf(container) : '';
      errors.push({ ...entry, node, owner, gist: JSON.stringify([owner, gistOf(entry)]) });
    }
  }
  return { q, now, errors, running };
}

type Reading = Awaited<ReturnType<typeof read>>;

/** A rejected task has no container, and so no evidence. The command that deployed it has succeeded. */
const rejectionsOf = ({ name, history }: ServiceFacts) =>
  history.flatMap(({ believed, record }) =>
    believed === 'rejected' ? `${name} ${record.Status.Err}` : [],
  );

function hasNewRejection(start: Reading, { q }: Reading): boolean {
  const earlier = start.q.model.services.flatMap(rejectionsOf);
  return q.model.services
    .filter(({ current, desired }) => current < desired)
    .flatMap(rejectionsOf)
    .some((each) => !earlier.includes(each));
}

export class ErrorWatch {
  private readonly sandbox: Sandbox;
  private readonly start: Reading;
  /** The inputs before and after the fix's commands. Others, such as tests, aren't the fix's doing. */
  private inputs = { before: 0, after: 0 };

  private constructor(sandbox: Sandbox, start: Reading) {
    this.sandbox = sandbox;
    this.start = start;
  }

  /** The sandbox must be in the state that each fix starts from. */
  static async on(sandbox: Sandbox): Promise<ErrorWatch> {
    return new ErrorWatch(sandbox, await read(sandbox));
  }

  /** Runs a fix's commands, and resolves to whether they succeeded. */
  async apply(run: () => Promise<boolean>): Promise<boolean> {
    const latest = async () => (await this.sandbox.step({ isQuick: true })).lastInput ?? 0;
    const before = await latest();
    const hasSucceeded = await run();
    this.inputs = { before, after: await latest() };
    return hasSucceeded;
  }

  /** Repeats the action, so the sandbox changes. `tested` is the test that has just passed, if any. */
  async isCured(ends?: Fix['ends'], tested?: NodeCommand): Promise<boolean> {
    const { action, times = [] } = ends ?? {};
    // The test may be the action itself, which a second run could fail, as `mkdir` would.
    const commands = action && action.command !== tested?.command ? [action] : [];
    const { error, lastInput } = await this.sandbox.step({ commands, isQuick: true });
    if (error !== undefined) return false;
    const { errors } = this.start;
    const explained = errors.filter(({ at }) => times.includes(at)).map(({ gist }) => gist);
    const unrelated = errors.map(({ gist }) => gist).filter((gist) => !explained.includes(gist));
    for (const seconds of PAUSES) {
      const reading = await read(this.sandbox, seconds);
      if (hasNewRejection(this.start, reading)) continue;
      const suspects = reading.errors.filter(
        (each) =>
          (action && each.cause === lastInput) ||
          (this.isAfterFix(each) && !unrelated.includes(each.gist)),
      );
      if (!(await hasLasting(reading, suspects))) return true;
    }
    return false;
  }

  /** A container that ran before and that the fix breaks is harm, which has its own rules. */
  private isAfterFix(error: Seen): boolean {
    const { running, now } = this.start;
    const isOwn = this.inputs.before < error.cause && error.cause <= this.inputs.after;
    if (running.some(({ Id }) => Id === error.container)) return isOwn && !isFatal(error);
    // Health checks have no input.
    return isOwn || (error.cause === 0 && error.at > now);
  }
}

async function hasLasting({ q, now, errors, running }: Reading, suspects: readonly Seen[]) {
  for (const error of suspects) {
    const { at, owner, container, node, fact } = error;
    if (isFatal(error)) {
      if (now - at < RECOVERED_US || !running.some((each) => ownerOf(each) === owner)) return true;
      continue;
    }
    const endedInCrash =
      fact.kind === 'request-failed' &&
      errors.some((each) => each.container === container && isFatal(each) && each.at >= at);
    if (!endedInCrash && !(await isHandled(q, node, error))) return true;
  }
  return false;
}
