/** Commands that failed. */
import type { Evidence } from '../../../api/index.ts';
import type { CommandFacts, DockerCall } from '../../commands/facts.ts';
import { because, follow, type Finding } from '../finding.ts';
import type { Inquiry } from '../inquiry.ts';
import { commandLine, inFolder } from '../recreate.ts';
import { retryFix, unattended } from '../retry.ts';
import { firstOf, rule, type Answer } from '../rule.ts';
import { explainBuild } from './builds.ts';
import { explainFiles } from './compose-files.ts';
import type { FailedCall } from './failed.ts';
import { processLimit } from './limits.ts';
import { explainMovedField } from './moved-fields.ts';
import { renameProgram } from './programs.ts';
import { explainProcess, explainReason } from './reasons.ts';
import { explainRefusal } from './refused-calls.ts';
import { excerpt, messageOf, observed, type Site } from './site.ts';
import { explainUsage } from './usage.ts';

/** The part of a command that failed. A later success, as in `docker ... | tail`, doesn't undo it. */
export function failedPart({ docker, lines }: CommandFacts) {
  const line = lines.findLast(({ status }) => status);
  const last = docker.at(-1);
  return { line, call: last?.status ? last : undefined };
}

/** The first link of a failed command's chain. */
export function commandFailed(q: Inquiry, command: CommandFacts) {
  const { line, call } = failedPart(command);
  const part = call ?? line;
  if (!part) return undefined;
  // A real shell reports a line's programs instead of its text. The line's status is that of the last one.
  const text = call
    ? commandLine(['docker', ...call.words])
    : line?.text || commandLine(command.programs.at(-1) ?? []);
  const site = { q, node: part.node, role: 'other', at: part.at, shows: text } as const;
  return { site, symptom: exitStatus(site, part.status ?? 0) };
}

/** The command's trace has an exit status other than 0. */
const exitStatus = rule('command exited with an error', (site: Site, status: number) =>
  observed(site, { kind: 'command-failed', command: excerpt(site.shows), status }),
);

export async function explainCommand(q: Inquiry, command: CommandFacts): Answer {
  const first = commandFailed(q, command);
  if (!first) return undefined;
  const { site, symptom } = first;
  const { line, call } = failedPart(command);
  const { node, at } = site;
  const output = messageOf(line?.error.split('\n')[0] ?? '');
  const isOwn = (entry: Evidence) => entry.cause === command.id && entry.at >= at;
  const rejected = (await q.evidenceOf(node, 'rejected', 'config-invalid')).findLast(
    (entry) => isOwn(entry) && !entry.container,
  );
  const failed = { site, symptom, command, output, isOwn, rejected };
  const ofCall = call && (await explainCall({ ...failed, call }));
  if (ofCall) return ofCall;
  const own = (await q.evidenceOf(node, 'process-failed')).findLast(
    (entry) => isOwn(entry) && (!entry.container || command.within !== undefined),
  );
  if (!call && rejected && !own?.fact.reason)
    return because(symptom, await explainReason(site, rejected.fact));
  const found =
    own &&
    (!call || own.fact.reason) &&
    (await explainProcess(await siteFor(site, own, call), symptom, own));
  if (found && found.links[1]?.relation !== 'evidence') return found;
  return output ? follow(symptom.links, 'evidence', errorOutput(site, output)) : symptom;
}

/** The command printed an error that nothing explains. */
const errorOutput = rule('unexplained error output', (site: Site, output: string) =>
  observed(site, { kind: 'command-output', output }),
);

/** A call gets further with each of these: its words, its files, what it started, and the daemon's answer. */
async function explainCall(failed: FailedCall): Answer {
  const { site, symptom, call, rejected } = failed;
  const caused = (found: Finding | undefined) => found && because(symptom, found);
  return (
    caused(await explainUsage(failed)) ??
    (await explainFiles(site, symptom, call, rejected?.fact)) ??
    caused(await explainMovedField(site, call)) ??
    (await firstOf([failedBuild, failedContainer, failedExec], failed)) ??
    caused(await explainRefusal(failed))
  );
}

async function failedBuild({ site: { q, node }, isOwn }: FailedCall): Answer {
  const build = (await q.evidenceOf(node, 'build-failed')).find(isOwn);
  return build && explainBuild(q, node, build);
}

/** A call that started a container fails with it, and passes on its exit status. */
async function failedContainer({
  site: { q, node },
  command,
  call,
  isOwn,
  rejected,
}: FailedCall): Answer {
  const isAttached =
    !rejected &&
    command.docker.some((each) => each.status && / (run|start|up|attach)$/.test(each.command));
  const ended = (await q.evidenceOf(node, 'start-failed', 'container-exited')).findLast(
    (entry) =>
      isOwn(entry) &&
      (entry.fact.kind === 'start-failed' || (isAttached && entry.fact.status === call.status)),
  );
  return ended && q.explain({ type: 'container', name: ended.container, node });
}

async function failedExec({ site, symptom, command, call, isOwn }: FailedCall): Answer {
  const { q, node } = site;
  if (!command.docker.some((each) => each.status && each.command.endsWith(' exec')))
    return undefined;
  const process = (await q.evidenceOf(node, 'process-failed')).findLast(
    (entry) => isOwn(entry) && entry.container && entry.fact.status === call.status,
  );
  if (process)
    return withOtherProgram(
      site,
      call,
      await explainProcess(await siteFor(site, process, call), symptom, process),
    );
  const refusal = (await q.evidenceOf(node, 'fork-refused')).findLast(isOwn);
  if (refusal)
    return because(symptom, await processLimit(await siteFor(site, refusal, call), isOwn));
  const unstarted = (await q.evidenceOf(node, 'exec-failed')).findLast(
    (entry) => isOwn(entry) && entry.pid === undefined,
  );
  if (!unstarted) return undefined;
  const found = await explainReason(await siteFor(site, unstarted, call), unstarted.fact);
  return because(symptom, withOtherProgram(site, call, found));
}

/** The container in which a command's process failed. */
async function siteFor(site: Site, entry: Evidence, call: DockerCall | undefined): Promise<Site> {
  const { q, node } = site;
  const probe = call?.command.endsWith(' exec')
    ? inFolder(q.folderOf(call), unattended(call))
    : undefined;
  return { ...site, container: await q.container(node, entry.container), probe };
}

/** Repeats a `docker exec` with the program that the image has instead. */
function withOtherProgram({ q }: Site, call: DockerCall, found: Finding | undefined) {
  const fact = found?.links.at(-1)?.fact;
  if (!found || (fact?.kind !== 'no-bash' && fact?.kind !== 'program-removed')) return found;
  const { name, successor } = fact.kind === 'no-bash' ? { name: 'bash', successor: 'sh' } : fact;
  // The container may have the program's name.
  const start = call.words.length - call.args.length + 1;
  const words = call.words.map((word, i) =>
    i === start || (i > start && call.words[i - 1] === '-c')
      ? renameProgram(word, String(name), String(successor))
      : word,
  );
  return { ...found, fixes: retryFix(q, call, { words }) };
}
