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

type Copy = Extract<Instruction, { kind: 'add' | 'copy' }>;

const isUrl = (text: string) => text.startsWith('http://') || text.startsWith('https://');

export function dispatchCopy(
  state: StagePlan,
  instruction: Copy,
  options: ConvertOptions,
  words: Words,
): void {
  const add = instruction.kind === 'add';
  const owner = words.one(instruction.chown);
  const paths = instruction.paths.map((path) => words.one(path));
  const given = paths.pop()!;
  const stage = state.sources.get(instruction)?.[0];
  const source = stage ? stage.node : options.context;
  const isLinked = options.canMerge && instruction.link && instruction.chmod === '' && state.node;
  const inputs: (LlbNode | undefined)[] = [isLinked ? undefined : state.node];
  const shared = {
    kind: 'copy',
    excludes: instruction.excludes,
    dest: destination(state, given),
    owner,
    // BuildKit drops the setuid, setgid and sticky bits of `--chmod`, because it passes the number as a Go file
    // mode, which keeps those bits in other positions.
    mode: /^[0-7]+$/.test(instruction.chmod) ? parseInt(instruction.chmod, 8) & 0o777 : undefined,
  } as const;
  const name = shownName(state, instruction.original, { env: words.env, escape: options.escape });
  const { isModern } = options.inRelease(DOCKERFILE_FRONTEND);
  const actions = paths.map((src): CopyAction => {
    if (!isUrl(src)) {
      const from = source ? inputIndex(inputs, source) : -1;
      const parents = instruction.parents && { parentsFrom: pivotOf(src) };
      return { ...shared, from, src, wildcard: true, unpack: add, ...parents };
    }
    if (!add) throw new BuildFailure("source can't be a URL for COPY");
    const filename = fileNameOf(src);
    const { checksum } = instruction;
    const http = llbNode({ kind: 'http', url: src, filename, checksum }, [], {
      name: isModern ? name : src,
    });
    const from = inputIndex(inputs, http);
    return { ...shared, from, src: filename, wildcard: false, unpack: false };
  });
  for (const { name, content, expand } of instruction.documents) {
    const text = expand ? expandDocument(content, words.env, words.escape) : content;
    const file = { kind: 'mkfile', path: name, mode: 0o644, text, owner: '' } as const;
    const document = llbNode({ kind: 'file', actions: [file] }, [undefined], {
      name: '[internal] preparing inline document',
    });
    const from = inputIndex(inputs, document);
    actions.push({ ...shared, from, src: name, wildcard: false, unpack: false });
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
  const flags = [
    instruction.parents && '--parents',
    owner && `--chown=${owner}`,
    instruction.chmod && `--chmod=${instruction.chmod}`,
  ];
  const shownFlags = options.inRelease(DETAILED_HISTORY) ? flags.filter(Boolean) : [];
  const shown = [...shownFlags, ...paths, ...documents, given].join(' ');
  commit(state, `${add ? 'ADD' : 'COPY'} ${shown} # buildkit`, true);
  if (stage) return;
  for (const src of paths) if (!isUrl(src)) state.contextPaths.add(joinPath('/', src));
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
