/** The mistakes in a file that is being edited, before any command has read it. */
import { encodeUtf8, nearest } from '../../../lib/base/index.ts';
import { baseOf, dirOf } from '../../../lib/go-compat/index.ts';
import { loadsFiles } from '../host/compose-files.ts';
import { Inquiry, type Source } from '../inquiry.ts';
import { daemonOn, NodeFiles, projectOfCall } from './calls.ts';
import type { Mistake } from './mistake.ts';
import type { Project } from './project.ts';
import { childrenOf, neighbor, rowsOf, bodyAt } from './rows.ts';
import { isTooLarge } from './search.ts';

export interface FileDraft {
  readonly node: string;
  readonly path: string;
  readonly text: string;
}

const CALLS_MAX = 20;
const BASE_FILES = ['compose.yaml', 'compose.yml', 'docker-compose.yml', 'docker-compose.yaml'];

/** Other programs have YAML files too. LinuxKit's even have `services`, but as a list. */
function isForDocker({ path, text }: FileDraft): boolean {
  if (/^(docker-)?(compose|stack)\b|\b(compose|stack)\.ya?ml$/.test(baseOf(path))) return true;
  const rows = rowsOf(text);
  const at = childrenOf(rows, -1).find((each) =>
    nearest(bodyAt(rows, each).replace(/:$/, ''), ['services']),
  );
  const hasImage = rows.some(({ body }) => /^(image|build)\b/.test(body));
  return at !== undefined && hasImage && !rows[neighbor(rows, at, 1)]?.isItem;
}

/** The ways in which the file may be loaded, likeliest first. The latest command that has read it decides. */
async function projectsOf(q: Inquiry, files: NodeFiles, draft: FileDraft): Promise<Project[]> {
  const { node, path } = draft;
  const calls = q.calls.filter((call) => call.node === node && loadsFiles(call)).slice(-CALLS_MAX);
  const used = await Promise.all(calls.reverse().map((call) => projectOfCall(q, call)));
  const own = { ...(await daemonOn(q, node)), cwd: dirOf(path), env: { HOME: '/root' } };
  const usual: Project = { ...own, loader: 'compose', files: [] };
  for (const project of new Map([...used, usual].map((one) => [JSON.stringify(one), one])).values())
    if ((await files.verdictOn(project)).paths.includes(path)) return [project];
  if (!isForDocker(draft)) return [];
  const stack: Project = { ...own, loader: 'stack', files: [path] };
  if (/\bstack\b/.test(baseOf(path)) && !/\.\w+\.ya?ml$/.test(path)) return [stack];
  const alone = [{ ...usual, files: [path] }, stack];
  const bases = [...BASE_FILES, baseOf(path).replace(/[.-]\w+(\.ya?ml)$/, '$1')];
  for (const base of bases.filter((name) => name !== baseOf(path))) {
    if (!(await q.fileBytes(node, `${own.cwd}/${base}`))) continue;
    // The file may be an override of one beside it, and so lack an image.
    const laid = alone.map((project) => ({ ...project, files: [base, path] }));
    return /^\s*(image|build):/m.test(draft.text) ? [...alone, ...laid] : [...laid, ...alone];
  }
  return alone;
}

/** Empty for a file that isn't Docker's, and for one that Docker accepts in any likely use. */
export async function mistakesInDraft(source: Source, draft: FileDraft): Promise<Mistake[]> {
  const bytes = encodeUtf8(draft.text);
  if (isTooLarge(bytes) || draft.text.trim() === '') return [];
  const q = new Inquiry(source, []);
  const files = new NodeFiles(q, draft.node, new Map([[draft.path, bytes]]));
  const projects = await projectsOf(q, files, draft);
  for (const project of projects) if (!(await files.verdictOn(project)).error) return [];
  const { mistakes = [] } = projects[0] ? await files.diagnose(projects[0]) : {};
  // The next command may have the variable.
  return mistakes.filter(({ path, reading }) => path === draft.path && reading !== 'unset');
}
