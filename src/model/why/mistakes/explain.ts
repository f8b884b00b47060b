/** The client's or the daemon's refusal of Compose or stack files, as a part of a chain. */
import { yamlText } from '../../../docker/cli/stack/loader.ts';
import { decodeUtf8, differences } from '../../../lib/base/index.ts';
import type { DockerCall } from '../../commands/facts.ts';
import type { Edit, Fix } from '../chain.ts';
import { cause, follow, link, type Finding } from '../finding.ts';
import { causeAt, messageOf, observed, type Site } from '../host/site.ts';
import { commandLine, inFolder } from '../recreate.ts';
import { retryFix, unattended } from '../retry.ts';
import { rule, type Answer } from '../rule.ts';
import { NodeFiles, projectOfCall } from './calls.ts';
import { isExplained, type Mistake, type Remedy } from './mistake.ts';
import { TYPOGRAPHIC_QUOTE, type Project } from './project.ts';
import type { Diagnosis } from './search.ts';

/** A longer chain would bury its fix, which has the others too. */
const SHOWN_MAX = 3;

/** The edits keep the file's line endings. A file in UTF-16 is written again as a whole. */
function editsOf(node: string, path: string, bytes: Uint8Array, corrected: string): Edit[] {
  const end = bytes.includes(13) ? '\r' : '';
  const before = yamlText(bytes).split('\n');
  const after = corrected.split('\n');
  const ended = (lines: string[]) => lines.map((line) => line + end);
  if (bytes.includes(0)) return [{ node, path, line: 1, before, after }];
  // A line that goes above a byte order mark must replace it.
  const hasMark = bytes[0] === 0xef;
  return differences(before, after).map(({ fromA, toA, fromB, toB }) => {
    const more = hasMark && toA === 0 ? 1 : 0;
    const old = before.slice(fromA, toA + more);
    const added = after.slice(fromB, toB + more);
    return { node, path, line: fromA + 1, before: ended(old), after: ended(added) };
  });
}

/** The call again, in its folder, with the variables that its files use, and in a form that ends. */
function retried(site: Site, call: DockerCall, { cwd, env }: Project, texts: string): Fix[] {
  const used = new Set(Array.from(texts.matchAll(/\$\{?(\w+)/g), ([, name]) => name));
  const variables = Object.entries(env)
    .filter(([name]) => used.has(name) || name.startsWith('COMPOSE_'))
    .map(([name, value]) => `${name}=${value}`);
  const prefix = variables.length > 0 ? `${commandLine(['env', ...variables])} ` : '';
  const command = inFolder(cwd, prefix + unattended(call));
  return retryFix(site.q, call, {}).map((fix) => ({ ...fix, probe: { node: call.node, command } }));
}

/** Undefined unless the files, as they are now, give the call's error at a known line. */
export async function explainMistakes(
  site: Site,
  call: DockerCall,
  stated: string | undefined,
): Answer {
  const { q, node } = site;
  const project = await projectOfCall(q, call);
  const files = new NodeFiles(q, node);
  const { error = '' } = await files.verdictOn(project);
  const isSame = stated ? error.includes(stated) : error && call.error.includes(error.trim());
  const isFromDaemon = TYPOGRAPHIC_QUOTE.test(error) && /invalid|not a valid/i.test(call.error);
  if (!isSame && (stated || !isFromDaemon)) return undefined;
  const { mistakes, corrected } = await files.diagnose(project);
  const isStack = project.loader === 'stack';
  // The history of a deployment knows more about its variables, and about a service that is only built.
  const first = mistakes.find(isExplained) ?? mistakes[0];
  if (!first || (isStack && first.reading === 'unset') || (!stated && !corrected)) return undefined;
  if (!isExplained(first)) return refusedLine(site, project, first, error);
  const found = mistakes.slice(0, SHOWN_MAX).map((mistake) => fileMistake(site, project, mistake));
  const format = isStack && (await composeOnly(site, project, files, first));
  if (format) found.push(format);
  return { ...joined(found), fixes: await repairFix(site, call, project, files, corrected) };
}

const joined = (found: readonly Finding[]) =>
  found.reduce((all, each) => follow(all.links, 'and', each));

async function repairFix(
  site: Site,
  call: DockerCall,
  project: Project,
  files: NodeFiles,
  corrected: Diagnosis['corrected'],
): Promise<Fix[]> {
  if (!corrected) return [];
  const { paths } = await files.verdictOn(project);
  const bytesOf = (path: string) => files.known.get(path) ?? new Uint8Array();
  const edits = [...corrected].flatMap(([path, text]) =>
    editsOf(site.node, path, bytesOf(path), text),
  );
  const texts = paths.map((path) => decodeUtf8(bytesOf(path))).join('\n');
  return retried(site, call, project, texts).map((fix) => ({ ...fix, edits }));
}

/**
 * Undefined unless the files, as they are now, meet an objection that is among the `reported` errors. With
 * `isWorded`, the chain has already given the reason.
 */
export async function explainObjection(
  site: Site,
  call: DockerCall,
  reported: string,
  isWorded: boolean,
): Answer {
  const project = { ...(await projectOfCall(site.q, call)), reported };
  const files = new NodeFiles(site.q, site.node);
  const { error, objection } = await files.verdictOn(project);
  if (error || !objection || !reported.includes(objection.message)) return undefined;
  const { mistakes, corrected } = await files.diagnose(project);
  if (mistakes.length === 0) return undefined;
  const found = mistakes.slice(0, SHOWN_MAX).map((mistake) => {
    const isRepeated = isWorded && mistakes.length === 1 && mistake.remedy === 'error';
    return refusedSetting(site, project, isRepeated ? { ...mistake, remedy: 'none' } : mistake);
  });
  return { ...joined(found), fixes: await repairFix(site, call, project, files, corrected) };
}

function mistakeAt(site: Site, project: Project, mistake: Mistake): Finding {
  const fact = { ...mistake, kind: 'file-mistake', path: relative(project, mistake) } as const;
  const flags = mistake.reading === 'tab' ? '-nT' : '-n';
  return causeAt(site, fact, commandLine(['cat', flags, mistake.path]));
}

/** The daemon's validation gives the reported error for the files, but not without this line. */
const refusedSetting = rule('setting that the daemon refuses', mistakeAt);

/** An edit of the line lets the loader read further, or the schema says what the line lacks. */
const fileMistake = rule('mistake in a Compose file', mistakeAt);

/** The loader stops at the line, and no small edit gets it further. */
const refusedLine = rule(
  'line that the loader refuses',
  (site: Site, project: Project, mistake: Mistake, error: string) => {
    const fact = {
      line: mistake.line,
      path: relative(project, mistake),
      message: messageOf(error),
    };
    return observed(
      site,
      { kind: 'config-line', ...fact },
      commandLine(['cat', '-n', mistake.path]),
    );
  },
);

const OF_FORMAT: readonly Remedy[] = ['remove', 'write', 'takes-list', 'takes-value'];

/** Compose and the daemon accept the files that the stack's loader refuses. */
const composeOnly = rule(
  'valid only for Compose',
  async ({ node }: Site, project: Project, files: NodeFiles, { remedy }: Mistake) => {
    if (!OF_FORMAT.includes(remedy)) return undefined;
    const { error, objection } = await files.verdictOn({ ...project, loader: 'compose' });
    if (error || objection) return undefined;
    return cause(link({ kind: 'stack-format' }, node, 'docker stack deploy --help'));
  },
);

const relative = ({ cwd }: Project, { path }: Mistake) => path.replace(`${cwd}/`, '');
