/** From a failed process to the reason for which it gave up. */
import { rejection, type Evidence, type EvidenceOf, type FatalReason } from '../../../api/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import { because, follow, type Finding } from '../finding.ts';
import { commandLine } from '../recreate.ts';
import { firstOf, rule, type Answer } from '../rule.ts';
import { resolvePath, serviceKey } from '../settings.ts';
import { explainJsonForm, explainLateFlag, isShellText } from './arguments.ts';
import { explainBrokenConnection, withStoppedServer } from './connections.ts';
import { explainFile } from './files.ts';
import { optionFix, originOf } from './fixes.ts';
import { explainRegistry, plainRegistry } from './images.ts';
import { processLimit } from './limits.ts';
import { explainCrlf, explainExec, explainModule } from './programs.ts';
import { explainArguments } from './received-arguments.ts';
import { explainRejection } from './rejections.ts';
import { explainRemovedOption } from './retired.ts';
import { explainAbsentFile, explainPathAsValue } from './secret-variables.ts';
import { explainConfig, explainRefusalBefore } from './servers.ts';
import {
  causeAt,
  evidenceAt,
  excerpt,
  inspect,
  messageOf,
  observed,
  variableOf,
  type Site,
} from './site.ts';
import { explainUnset } from './variables.ts';

type Failure = EvidenceOf<'process-failed'>;

/** A failed process. `ended` is its own reason or, if it has none, its last output. */
interface Ending {
  readonly site: Site;
  readonly entry: Failure;
  readonly ended: Finding;
  /** Whether the process gave no reason, or only an exception. */
  readonly isOpen: boolean;
}

/** Continues a symptom with the process that failed. */
export async function explainProcess(
  outer: Site,
  symptom: Finding,
  entry: Failure,
): Promise<Finding> {
  const site = { ...outer, at: entry.at };
  const { reason } = entry.fact;
  const isOpen = !reason || reason.kind === 'exception';
  const stated = reason && (await explainReason(site, reason, entry.program));
  const ending = { site, entry, ended: stated ?? lastOutput(site, entry), isOpen };
  // What a process met just before it gave up says more than its own message.
  const before = await firstOf([failedRequest, refusedLogin], ending);
  if (before) return follow(symptom.links, 'after', before);
  const deeper = await firstOf([refusedFork, failedInit, misreadArgument, namedVariable], ending);
  if (deeper) return because(symptom, deeper);
  const found = stated ? because(symptom, stated) : follow(symptom.links, 'evidence', ending.ended);
  return isOpen ? explainOpenEnd(site, found, entry) : found;
}

/** The process recorded no reason, so there is only its status and its last line. */
const lastOutput = rule(
  'process gave no reason',
  (site: Site, { fact: { argv, status, output } }: Failure) => {
    const command = excerpt(commandLine(argv));
    return observed(
      site,
      output
        ? { kind: 'process-output', command, status, output: messageOf(output) }
        : { kind: 'process-status', command, status },
    );
  },
);

/** Whether the program raised its exception on purpose. */
const isPlain = ({ fact: { reason } }: Failure) => reason?.kind === 'exception' && reason.isPlain;

async function failedRequest({ site, entry, isOpen }: Ending): Answer {
  const { reason } = entry.fact;
  // A script that waits for a server gives up by a test of its counter.
  const isWait = reason?.kind === 'script-exit' && isTest(reason.command);
  return isOpen || isWait ? requestBefore(site, entry, isPlain(entry) || isWait) : undefined;
}

const refusedLogin = async ({ site, entry, isOpen }: Ending): Answer =>
  isOpen && !isPlain(entry) ? explainRefusalBefore(site, entry) : undefined;

async function refusedFork({ site, entry, isOpen }: Ending): Answer {
  const isJustBefore = ({ session, at }: Evidence) =>
    session === entry.session && Math.abs(entry.at - at) < SECOND_US;
  return isOpen ? processLimit(site, isJustBefore) : undefined;
}

/** A database's entrypoint recorded that one of its init scripts failed, in the same run. */
const failedInit = rule('init script failed', async ({ site, entry, ended, isOpen }: Ending) => {
  if (!isOpen || site.role !== 'main') return undefined;
  if (!(await evidenceAt(site, 'init-failed')).some(({ session }) => session === entry.session))
    return undefined;
  return because(causeAt(site, { kind: 'init-failed' }), { ...ended, isCause: true });
});

async function misreadArgument({ site, entry, ended }: Ending): Answer {
  const { reason, argv } = entry.fact;
  const path =
    reason?.kind === 'file-failed'
      ? reason.path
      : reason?.kind === 'module-missing'
        ? reason.name
        : undefined;
  const isSyntax =
    reason?.kind === 'exception' && (reason.message.includes('$') || reason.type === 'SyntaxError');
  const misread =
    (path !== undefined || !reason || isSyntax) && (await explainArguments(site, argv, path));
  return misread
    ? because({ ...ended, links: ended.links.slice(0, 1), fixes: [] }, misread)
    : undefined;
}

async function namedVariable({ site, entry, ended, isOpen }: Ending): Answer {
  const isNamed = (each: { readonly path: string }) => errorOf(entry).includes(each.path);
  const variable =
    isOpen && (await firstOf([explainAbsentFile, explainPathAsValue], site, isNamed));
  return variable ? because(ended, variable) : undefined;
}

const errorOf = ({ fact: { reason, output } }: Failure) =>
  reason?.kind === 'exception' ? reason.message : output;

/** Continues with what may lie behind an error message or an exception. */
async function explainOpenEnd(site: Site, found: Finding, entry: Failure): Promise<Finding> {
  const { reason } = entry.fact;
  const error = errorOf(entry);
  // An exception that a program raised on purpose is its own cause, whatever the network did.
  const broken = !found.isCause && (await explainBrokenConnection(site, entry, error));
  if (broken) return follow(found.links, 'after', broken);
  const ended = !found.isCause && (await withStoppedServer(site, found, error));
  if (ended) return ended;
  const denied =
    !reason && (await evidenceAt(site, 'file-failed')).findLast(({ pid }) => pid === entry.pid);
  const odd = denied
    ? await explainFile(site, denied.fact, entry.program)
    : site.role === 'main' &&
      ((await explainUnset(site)) ?? (await explainPathAsValue(site, () => !found.isCause)));
  return odd ? follow(found.links, 'evidence', odd) : found;
}

/** The process's last request, if it failed and the process then gave up. One that retries may sleep first. */
async function requestBefore(site: Site, failure: Failure, needsRetries: boolean): Answer {
  const { q, node } = site;
  const entries = await q.evidenceOf(node, 'request-failed', 'request-recovered', 'bind-failed');
  const last = entries.findLast(
    ({ pid, container, session, at }) =>
      container === failure.container &&
      (pid === failure.pid ||
        (needsRetries && session === failure.session) ||
        (failure.count > 1 && at > failure.at)),
  );
  if (!last || last.fact.kind === 'request-recovered' || last.firstAt > failure.at)
    return undefined;
  const hasRetried = last.count > failure.count;
  if (failure.at - last.at > (hasRetried ? 12 : 1) * SECOND_US || (needsRetries && !hasRetried))
    return undefined;
  if (
    site.role === 'build' &&
    last.fact.kind === 'request-failed' &&
    last.fact.outcome === 'no-socket'
  )
    return serverAtBuild(site);
  const { argv } = failure.fact;
  const misread =
    last.fact.kind === 'request-failed' &&
    isShellText(argv, last.fact.dial.host) &&
    (await explainArguments(site, argv));
  const found = await q.explainEvidence(node, last);
  return misread && found ? follow(found.links.slice(0, 1), 'because', misread) : found;
}

/** A build step failed on a Unix socket that doesn't exist. */
const serverAtBuild = rule('server needed during a build', (site: Site) =>
  causeAt(site, { kind: 'server-at-build' }),
);

export async function explainReason(
  site: Site,
  reason: FatalReason | EvidenceOf<'registry-plain'>['fact'],
  program?: string,
): Answer {
  switch (reason.kind) {
    case 'file-failed':
      return explainFile(site, reason, program);
    case 'exec-failed':
      return explainExec(site, reason);
    case 'module-missing':
      return explainModule(site, reason);
    case 'config-invalid':
      return because(
        await explainConfig(site, reason),
        (await explainLateFlag(site)) ??
          (await explainRemovedOption(site, reason.option ?? '', reason.path)),
      );
    case 'pull-failed':
    case 'push-failed':
      return explainRegistry(site, reason);
    case 'registry-plain':
      return plainRegistry(site, reason);
    case 'rejected':
      return explainRejection(site, reason);
    case 'oom-killed':
      return explainMemory(site);
    case 'worker-timeout':
      return workerTimeout(site, reason.seconds);
    case 'script-crlf':
      return explainCrlf(site, reason.script);
    case 'script-exit':
      return (await explainJsonForm(site)) ?? explainOwnStatus(site, reason);
    case 'script-syntax':
      return (await explainJsonForm(site)) ?? scriptSyntax(site, reason, program);
    case 'exception':
      return because(uncaught(site, reason), await missingInput(site, reason));
  }
}

/** gunicorn recorded that it ended a worker for its silence. */
const workerTimeout = rule('worker timed out', (site: Site, seconds: number) =>
  causeAt(site, { kind: 'worker-timeout', seconds }),
);

/** The shell recorded a syntax error. It needed Bash if `sh` ran a script whose `#!` line names Bash. */
const scriptSyntax = rule(
  'syntax error in a script',
  async (
    site: Site,
    { script, line }: { readonly script: string; readonly line: number },
    program: string | undefined,
  ) => {
    const origin = await originOf(site, resolvePath('/', script));
    const isForBash =
      program === 'sh' &&
      origin &&
      /^#!.*bash/.test((await site.q.file(site.node, origin.path)) ?? '');
    return because(
      causeAt(site, { kind: 'script-syntax', script, line }),
      isForBash ? causeAt(site, { kind: 'needs-bash', script }) : undefined,
    );
  },
);

type Exception = FatalReason & { kind: 'exception' };

/** The interpreter recorded an uncaught exception. It is a cause only if the program raised it on purpose. */
const uncaught = rule('exception not caught', (site: Site, reason: Exception) => {
  const error = messageOf([reason.type || 'Error', reason.message].filter(Boolean).join(': '));
  return { ...causeAt(site, { kind: 'uncaught', error }), isCause: reason.isPlain };
});

/** The main process reached the end of its input, and the container's stdin isn't open. */
const missingInput = rule('input read without stdin', async (site: Site, { type }: Exception) => {
  const { role, container } = site;
  if (type !== 'EOFError' || role !== 'main' || !container || container.Config.OpenStdin)
    return undefined;
  const fixes = await optionFix(site, { add: [['-it']] }, 'stdin_open', true);
  return causeAt(site, { kind: 'no-input' }, inspect(container, 'Config.OpenStdin'), fixes);
});

const isTest = (command: string) => /^(test|\[) /.test(command);

/** The shell recorded the `exit` or the test that ended the script. */
const explainOwnStatus = rule(
  'script chose its status',
  async (site: Site, { command, line }: EvidenceOf<'script-exit'>['fact']): Answer => {
    const found = causeAt(site, {
      kind: isTest(command) ? 'script-test' : 'script-exit',
      command: excerpt(command),
      line,
    });
    const name = /^\S+ -[zn] "?\$\{?([A-Z_]+)\}?"?( \])?$/.exec(command)?.[1];
    if (!name || !site.container || variableOf(site.container, name)) return found;
    return because(found, await explainRejection(site, rejection('no-variable', name)));
  },
);

/** The kernel killed the process at the container's memory limit or, without one, at the node's. */
export const explainMemory = rule(
  'killed for lack of memory',
  async (site: Site): Promise<Finding> => {
    const { container, node } = site;
    const mebibytes = Math.round((container?.HostConfig.Memory ?? 0) / 2 ** 20);
    const shows = container && inspect(container, 'State.OOMKilled');
    if (!container || mebibytes === 0) return causeAt(site, { kind: 'host-memory', node }, shows);
    const limit = `${Math.max(512, 4 * mebibytes)}m`;
    const nested = 'deploy.resources.limits.memory';
    const key = (await serviceKey(site.q, container, nested)) ? nested : 'mem_limit';
    const fixes = await optionFix(
      site,
      { drop: (flag) => flag === '-m', add: [['-m', limit]] },
      key,
      limit,
    );
    const addsMemoryTo =
      container.Config.Labels?.['com.docker.swarm.service.name'] ?? container.name;
    return causeAt(
      site,
      { kind: 'memory-limit', mebibytes },
      shows,
      fixes.map((fix) => ({ ...fix, addsMemoryTo })),
    );
  },
);
