/** Conversion of COPY and ADD to an operation (buildkit `dispatchCopyFileOp`). */
import { DETAILED_HISTORY, DOCKERFILE_FRONTEND } from '../../../../api/versions/index.ts';
import { BuildFailure } from '../dockerfile/failure.ts';
import { joinPath } from '../../../../lib/go-compat/index.ts';
import { expandDocument } from '../dockerfile/expansion.ts';
import type { Instruction } from '../dockerfile/instructions.ts';
import { commit, stepOf, type ConvertOptions, type Words } from './convert-state.ts';
import { llbNode, type CopyAction, type LlbNode } from './llb.ts';
import { shownName } from './shown-name.ts';
import type { StagePlan } from './stages.ts';
import { has } from '../dockerfile/dialect.ts';
import { applyMode } from '../../../../linux/kernel/index.ts';
import type { Heredoc } from '../dockerfile/heredocs.ts';

type Copy = Extract<Instruction, { kind: 'add' | 'copy' }>;

const isUrl = (text: string) => text.startsWith('http://') || text.startsWith('https://');

export const isGitUrl = (text: string) =>
  /^(git:\/\/|ssh:\/\/|git@)|^https?:\/\/[^?#]*\.git([?#].*)?$/.test(text);

export function dispatchCopy(
  state: StagePlan,
  instruction: Copy,
  options: ConvertOptions,
  words: Words,
): void {
  const add = instruction.kind === 'add';
  const owner = words.one(instruction.chown);
  const expandsMode = has(options.dialect, 'checked chmod');
  const chmod = expandsMode ? words.one(instruction.chmod) : instruction.chmod;
  const checksum = words.one(instruction.checksum);
  const paths = instruction.paths.map((path) => words.one(path));
  const given = paths.pop()!;
  checkSources(instruction, paths, checksum, options);
  const stage = state.sources.get(instruction)?.[0];
  const source = stage ? stage.node : options.context;
  const isLinked = options.canMerge && instruction.link && chmod === '' && state.node;
  const inputs: (LlbNode | undefined)[] = [isLinked ? undefined : state.node];
  const shared = {
    kind: 'copy',
    excludes: instruction.excludes,
    dest: destination(state, given),
    owner,
    mode: modeOf(chmod, options),
  } as const;
  const name = shownName(state, instruction.original, { env: words.env, dialect: options.dialect });
  const { isModern } = options.inRelease(DOCKERFILE_FRONTEND);
  const actions = paths.map((src): CopyAction => {
    if (!isUrl(src)) {
      const from = source ? inputIndex(inputs, source) : -1;
      const parents = instruction.parents && { parentsFrom: pivotOf(src) };
      return {
        ...shared,
        from,
        src,
        wildcard: true,
        unpack: instruction.unpack ?? add,
        ...parents,
      };
    }
    const filename = fileNameOf(src);
    const http = llbNode({ kind: 'http', url: src, filename, checksum }, [], {
      name: isModern ? name : src,
    });
    const from = inputIndex(inputs, http);
    return { ...shared, from, src: filename, wildcard: false, unpack: instruction.unpack ?? false };
  });
  for (const document of instruction.documents) {
    const from = inputIndex(inputs, documentNode(document, words));
    actions.push({ ...shared, from, src: document.name, wildcard: false, unpack: false });
  }
  const { lines } = instruction;
  const about = { name, ignoreCache: state.ignoreCache, step: stepOf(state, instruction), lines };
  const copy = llbNode(
    { kind: 'file', actions, ...(isLinked && { isLinked: true }) },
    inputs,
    about,
  );
  state.node = isLinked ? llbNode({ kind: 'merge' }, [state.node, copy], about) : copy;
  const documents = instruction.documents.map(({ name }) => `<<${name}`);
  const flags = [instruction.parents && '--parents', owner && `--chown=${owner}`];
  if (chmod) flags.push(`--chmod=${chmod}`);
  const shownFlags = options.inRelease(DETAILED_HISTORY) ? flags.filter(Boolean) : [];
  const shown = [...shownFlags, ...paths, ...documents, given].join(' ');
  commit(state, `${add ? 'ADD' : 'COPY'} ${shown} # buildkit`, true);
  if (stage) return;
  for (const src of paths) if (!isUrl(src)) state.contextPaths.add(joinPath('/', src));
}

function documentNode({ name, content, expand }: Heredoc, words: Words): LlbNode {
  const text = expand ? expandDocument(content, words.env, words.dialect) : content;
  const file = { kind: 'mkfile', path: name, mode: 0o644, text, owner: '' } as const;
  return llbNode({ kind: 'file', actions: [file] }, [undefined], {
    name: '[internal] preparing inline document',
  });
}

function checkSources(
  { kind }: Copy,
  paths: readonly string[],
  checksum: string,
  { dialect }: ConvertOptions,
): void {
  if (checksum !== '' && paths.length !== 1)
    throw new BuildFailure("checksum can't be specified for multiple sources");
  if (has(dialect, 'Git sources') && paths.some(isGitUrl))
    throw kind === 'add'
      ? new BuildFailure('not simulated: ADD from a Git repository')
      : new BuildFailure("source can't be a git ref for COPY");
  if (kind === 'copy' && paths.some(isUrl))
    throw new BuildFailure("source can't be a URL for COPY");
  if (checksum === '') return;
  if (!paths.every(isUrl)) throw new BuildFailure('checksum requires HTTP(S) or Git sources');
  if (/^sha(384|512):/.test(checksum))
    throw new BuildFailure('not simulated: ADD --checksum other than SHA-256');
  if (!/^sha256:[0-9a-f]{64}$/.test(checksum))
    throw new BuildFailure(
      `invalid checksum digest ${/^sha256:(?!.{64}$)./.test(checksum) ? 'length' : 'format'}`,
    );
}

function modeOf(text: string, { dialect, inRelease }: ConvertOptions): CopyAction['mode'] {
  const isOctal = /^[0-7]+$/.test(text);
  // BuildKit 0.8 loses the setuid, setgid and sticky bits, which a Go file mode keeps in other positions.
  const kept = inRelease(DOCKERFILE_FRONTEND).isModern ? 0o7777 : 0o777;
  if (text === '' || !has(dialect, 'checked chmod'))
    return isOctal ? parseInt(text, 8) & kept : undefined;
  const isValid = applyMode(text, { mode: 0, isDirectory: false }) !== undefined;
  if (isValid && isOctal) return parseInt(text, 8) & kept;
  if (isValid && has(dialect, 'symbolic chmod')) return text;
  throw new BuildFailure(
    `invalid chmod parameter: '${text}'. it should be octal string and between 0 and 07777`,
  );
}

/** `a/./b` keeps only the directories after the dot. */
function pivotOf(src: string): string {
  if (src.includes('**'))
    throw new BuildFailure('not simulated: ** in the sources of COPY --parents');
  return joinPath('/', src.slice(0, Math.max(0, src.indexOf('/./'))));
}

function inputIndex(inputs: (LlbNode | undefined)[], node: LlbNode): number {
  const at = inputs.indexOf(node, 1);
  return at < 0 ? inputs.push(node) - 1 : at;
}

/** Resolves the destination. A trailing slash means that the sources go into a directory. */
function destination({ dir }: StagePlan, given: string): string {
  const path = given.startsWith('/') ? joinPath('/', given) : joinPath('/', dir, given);
  return given === '.' || given === '' || given.endsWith('/') ? `${path}/` : path;
}

function fileNameOf(url: string): string {
  const path = /^https?:\/\/[^/?#]*([^?#]*)/.exec(url)?.[1] ?? '';
  const name = joinPath(path).slice(joinPath(path).lastIndexOf('/') + 1);
  return name === '' || name === '.' ? '__unnamed__' : name;
}
