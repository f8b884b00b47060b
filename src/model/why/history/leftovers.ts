/** Services and containers that an earlier state of the same file left behind, and the change that did it. */
import { baseOf } from '../../../lib/go-compat/index.ts';
import type { DockerCall } from '../../commands/facts.ts';
import type { Fix } from '../chain.ts';
import { because, disruptive, type Finding } from '../finding.ts';
import { composeFilesOf } from '../host/compose-files.ts';
import { causeAt, statOf, type Site } from '../host/site.ts';
import type { Inquiry, Inspected } from '../inquiry.ts';
import { projectOf } from '../recreate.ts';
import { retryFix } from '../retry.ts';
import { firstOf, rule, type Answer } from '../rule.ts';
import { yamlKey, type Place } from '../settings.ts';
import type { Fact } from '../words.ts';
import { notPruned } from './stack-file.ts';

/** The deeper cause of a name or a port that was taken. */
export async function explainLeftover(q: Inquiry, { links }: Finding): Answer {
  const last = links.at(-1);
  if (!last) return undefined;
  const { fact, shownBy } = last;
  if (fact.kind === 'service-port-taken') return leftInStack(q, fact.service, links[0]?.at);
  const taken = takenBy(fact);
  const call = taken && q.calls.findLast(({ error }) => error.includes(taken.quoted));
  if (call?.command !== 'compose up' || call.node !== shownBy.node) return undefined;
  const holder = await q.container(call.node, taken?.holder);
  const project = holder && projectOf(holder);
  if (!project) return undefined;
  const site = { q, node: call.node, role: 'other', shows: 'docker compose ls -a' } as const;
  const files = await composeFilesOf(site, call);
  return firstOf([orphanedService, earlierProject], { site, call, holder, project, files, fact });
}

/** The container in the way, and the part of the daemon's error that is about it. */
function takenBy(fact: Fact) {
  if (fact.kind === 'name-taken') return { holder: String(fact.name), quoted: `"/${fact.name}"` };
  return fact.kind === 'port-held-by-container'
    ? { holder: fact.holder, quoted: `:${fact.port} failed` }
    : undefined;
}

async function leftInStack(q: Inquiry, name: string, at: number | undefined): Answer {
  const service = q.model.services.find((each) => each.name === name);
  const call = q.calls.findLast((each) => each.at === at && each.command === 'stack deploy');
  if (!service || !call || call.args[0] !== service.stack) return undefined;
  const found = await notPruned(q, service);
  return found && { ...found, fixes: retryRemoving(q, call, 'deploy', '--prune') };
}

const retryRemoving = (q: Inquiry, call: DockerCall, verb: string, flag: string): Fix[] =>
  disruptive(
    retryFix(q, call, { words: call.words.toSpliced(call.words.indexOf(verb) + 1, 0, flag) }),
  );

type Project = NonNullable<ReturnType<typeof projectOf>>;

/** A `docker compose up` that failed, and the Compose container that was in its way. */
interface Conflict {
  readonly site: Site;
  readonly call: DockerCall;
  /** The files of the call. */
  readonly files: readonly Place[][];
  readonly holder: Inspected;
  readonly project: Project;
  readonly fact: Fact;
}

const hasSameFiles = ({ files, project }: Conflict) =>
  String(files.map((lines) => lines[0]?.path)) === String(project.files);

const hasService = ({ files, project }: Conflict) =>
  files.some((lines) => yamlKey(lines, ['services', project.service]));

/** The container came from the same files, which include no others and no longer have its service. */
const orphanedService = rule('service left in its project', (conflict: Conflict) => {
  const { site, call, files, holder, project } = conflict;
  if (!hasSameFiles(conflict) || hasService(conflict)) return undefined;
  if (files.some((lines) => yamlKey(lines, ['include']))) return undefined;
  return causeAt(
    site,
    { kind: 'compose-orphan', name: holder.name, service: project.service },
    'docker compose ps -a',
    retryRemoving(site.q, call, 'up', '--remove-orphans'),
  );
});

/** The files have the container's service, and Compose would have replaced a container of its own project. */
const earlierProject = rule('container of an earlier project', async (conflict: Conflict) => {
  const { site, call, holder, project, fact } = conflict;
  if (!hasService(conflict)) return undefined;
  const moved = await movedFolder(site, project, site.q.folderOf(call));
  // Two services of one project can collide on a port, but not on a name.
  if (!moved && !(hasSameFiles(conflict) && fact.kind === 'name-taken')) return undefined;
  const isName = (word = '') => /^(-p|--project-name)$/.test(word);
  const rest = call.words.filter((word, i) => !isName(word) && !isName(call.words[i - 1]));
  const words = rest.toSpliced(rest.indexOf('compose') + 1, 0, '-p', project.name);
  const other = { kind: 'other-project', name: holder.name, project: project.name } as const;
  return because(causeAt(site, other, site.shows, retryFix(site.q, call, { words })), moved);
});

/** The earlier project had the name of its folder, which is gone. The same service now runs from another one. */
export const movedFolder = rule(
  'project folder renamed',
  async (site: Site, { name, folder: before }: Project, folder: string): Answer => {
    const isNamedAfter = (path: string) =>
      name ===
      baseOf(path)
        .toLowerCase()
        .replace(/[^\w-]/g, '');
    if (!isNamedAfter(before) || isNamedAfter(folder) || (await statOf(site, before)))
      return undefined;
    return causeAt(
      site,
      { kind: 'folder-renamed', before, folder, project: name },
      'docker compose ls -a',
    );
  },
);
