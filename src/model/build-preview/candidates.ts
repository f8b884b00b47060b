/** Changes that might improve a Dockerfile. They are guesses until improve.ts has tried them. */
import type { ImageFilesXray, InheritedConfig } from '../../api/index.ts';
import { baseOf } from '../../lib/go-compat/index.ts';
import type { Edit } from '../why/chain.ts';
import { resolvePath } from '../why/settings.ts';
import type { Preview, PreviewStep } from './preview.ts';

/** A built Dockerfile, with its image and its build context. */
export interface Project extends Preview {
  readonly files: ImageFilesXray['visible'];
  readonly config: InheritedConfig;
  /** The names at the top of the build context. */
  readonly names: readonly string[];
  readonly ignoreFile: { readonly path: string; readonly text: string };
}

export type Candidate = { readonly edits: readonly Edit[] } & (
  | { readonly kind: 'ignore'; readonly names: readonly string[] }
  | { readonly kind: 'join'; readonly first: number; readonly last: number }
  | { readonly kind: 'reorder'; readonly install: string }
  | { readonly kind: 'stage'; readonly program: string }
);

/** Smaller savings aren't worth a message. */
export const MIN_SAVED_BYTES = 100_000;

const CLUTTER = /^(\.git|node_modules|__pycache__|\.?venv|.*\.log)$/;
/** Install commands, and the files that they read without naming them. */
const INSTALLS: readonly (readonly [command: RegExp, reads?: RegExp])[] = [
  [
    /\b(npm (ci|i|install)|(yarn|pnpm) install)\b/,
    /^(package(-lock)?\.json|yarn\.lock|pnpm-lock\.yaml|\.npmrc)$/,
  ],
  [/\bgo mod download\b/, /^go\.(mod|sum)$/],
  [/\b(pip3?|apt|apt-get|apk) (-\S+ )*(install|add)\b/],
];

const sourceOf = ({ draft }: Project, first: PreviewStep, last = first) =>
  draft.text.split('\n').slice(first.lines[0] - 1, last.lines[1]);

function replace(project: Project, after: string[], first: PreviewStep, last = first): Edit {
  const { node, path } = project.draft;
  return { node, path, line: first.lines[0], before: sourceOf(project, first, last), after };
}

/** Applies the edits of one file. */
export function edited(file: { path: string; text: string }, edits: readonly Edit[]): string {
  const lines = file.text.split('\n');
  for (const { path, line, before, after } of edits.toSorted((a, b) => b.line - a.line))
    if (path === file.path) lines.splice(line - 1, before.length, ...after);
  return lines.join('\n');
}

const readsContext = ({ from }: PreviewStep) => from.some(({ kind }) => kind === 'context');

function ignoring(project: Project, names: readonly string[]): Candidate[] {
  if (names.length === 0) return [];
  const { path, text } = project.ignoreFile;
  const after = names.map((name) => (project.names.includes(name) ? name : `**/${name}`));
  const line = text === '' ? 1 : text.trimEnd().split('\n').length + 1;
  // `rm` fails if its file is missing.
  const removals = project.steps.flatMap((step) => {
    const words = step.text.split(/\s+/).filter((word) => !word.startsWith('-'));
    const others = words.filter((word) => !names.includes(baseOf(word)));
    if (!words.includes('rm') || others.length === words.length) return [];
    const forced = sourceOf(project, step).map((each) => each.replace(/\brm (?!-\w*f)/g, 'rm -f '));
    return replace(project, others.length === 2 ? [] : forced, step);
  });
  const edits = [{ node: project.draft.node, path, line, before: [], after }, ...removals];
  return [{ kind: 'ignore', names, edits }];
}

function ignores(project: Project): Candidate[] {
  const waste = project.waste.filter(({ added }) => readsContext(added));
  const secrets = new Set(waste.flatMap((each) => each.secrets.map(baseOf)));
  const copies = new Set(project.steps.filter(readsContext).map(({ entry }) => entry));
  const copied = project.files.filter(({ addedBy }) => copies.has(addedBy));
  const deleted = waste.flatMap(
    ({ hidden }) => /\brm ([^&;|]*)/.exec(hidden.text)?.[1]!.split(' ') ?? [],
  );
  const unneeded = project.names.filter(
    (name) =>
      deleted.some((word) => baseOf(word) === name) ||
      (CLUTTER.test(name) && copied.some(({ path }) => path.split('/').includes(name))),
  );
  return [...ignoring(project, [...secrets]), ...ignoring(project, unneeded)];
}

function joins(project: Project): Candidate[] {
  const { steps, waste } = project;
  return waste.flatMap(({ added, hidden, bytes, secrets }): Candidate | [] => {
    const runs = steps.slice(steps.indexOf(added), steps.indexOf(hidden) + 1);
    if (bytes < MIN_SAVED_BYTES && secrets.length === 0) return [];
    if (runs.some(({ text }) => !/^RUN\s+[^\s[-]/i.test(text) || /<<|\s#/.test(text))) return [];
    const first = added.lines[0];
    const last = hidden.lines[1];
    const after = sourceOf(project, added, hidden).flatMap((text, i) => {
      const starts = i > 0 && runs.some(({ lines }) => lines[0] === first + i);
      const ends = first + i < last && runs.some(({ lines }) => lines[1] === first + i);
      const line = starts ? text.replace(/^\s*RUN\s+/i, '    && ') : text;
      return line.trim() === '' ? [] : `${line}${ends ? ' \\' : ''}`;
    });
    return { kind: 'join', first, last, edits: [replace(project, after, added, hidden)] };
  });
}

function reorders(project: Project): Candidate[] {
  return project.steps.flatMap((copy, at, steps) => {
    const [, head, target] = /^(COPY(?:\s+--\S+)*)\s+\.\/?\s+(\S+)$/i.exec(copy.text) ?? [];
    if (!target || !readsContext(copy) || copy.state === 'unused') return [];
    const found: Candidate[] = [];
    const needed = new Set<string>();
    for (const step of steps.slice(at + 1)) {
      if (step.instruction === 'FROM') break;
      const installs = INSTALLS.filter(([command]) => command.test(step.text));
      if (step.instruction !== 'RUN' || installs.length === 0) continue;
      const named = step.text.split(/\s+/).map(baseOf);
      for (const name of project.names)
        if (named.includes(name) || installs.some(([, reads]) => reads?.test(name)))
          needed.add(name);
      const early = `${head} ${[...needed].sort().join(' ')} ${target.replace(/\/?$/, '/')}`;
      const moved = sourceOf(project, copy);
      const between = sourceOf(project, copy, step).slice(moved.length);
      const after = [...(needed.size > 0 ? [early] : []), ...between, ...moved];
      const edits = [replace(project, after, copy, step)];
      found.unshift({ kind: 'reorder', install: step.text, edits });
    }
    return found;
  });
}

/** A last stage with only the image's Go program. Other compilers are placeholders, so no trial can check them. */
function stages(project: Project): Candidate[] {
  const { steps, config, files } = project;
  const [from, ...rest] = steps;
  const argv = [...(config.Entrypoint ?? []), ...(config.Cmd ?? [])];
  const name = argv[1] === '-c' ? argv[2]?.split(' ')[0] : argv[0];
  if (!from || !name || rest.some(({ instruction }) => instruction === 'FROM')) return [];
  const program = files.find(({ path }) =>
    name.includes('/')
      ? path === resolvePath(config.WorkingDir || '/', name)
      : path.endsWith(`/bin/${name}`),
  );
  const maker = program && steps.find(({ entry }) => entry === program.addedBy);
  if (!maker || !/^RUN\b.*\sgo (build|install)\b/i.test(maker.text)) return [];
  const last = steps.findLast(({ makesLayer }) => makesLayer)!;
  const settings = steps
    .slice(1, steps.indexOf(last) + 1)
    .filter(({ instruction }) => !/^(RUN|COPY|ADD)$/.test(instruction));
  const stage = /\sAS\s+(\S+)/i.exec(from.text)?.[1];
  const isAlpine = files.some(({ path }) => path === '/etc/alpine-release');
  const after = [
    '',
    `FROM ${isAlpine ? 'alpine' : 'debian:stable-slim'}`,
    ...settings.flatMap((step) => sourceOf(project, step)),
    `COPY --from=${stage ?? 'build'} ${program.path} ${program.path}`,
  ];
  // untranslated: a Dockerfile
  const edits = [
    ...(stage ? [] : [replace(project, [`${from.text} AS build`], from)]),
    { ...replace(project, after, last), line: last.lines[1] + 1, before: [] },
  ];
  return [{ kind: 'stage', program: program.path, edits }];
}

export const candidatesFor = (project: Project): Candidate[] =>
  [ignores, joins, reorders, stages].flatMap((find) => find(project));
