/**
 * Fuzzing entry points: the engine's handling of untrusted input (Dockerfiles, build contexts, archives, file
 * operations) as plain functions. Each returns false if the input is rejected with real Docker's error
 * message; any other exception is a simulator bug.
 */
import { SysError } from '../../../linux/kernel/index.ts';
import { readTree } from '../build/dockerfile/context-tar.ts';
import { parseDockerfile } from '../build/dockerfile/dockerfile.ts';
import { BuildFailure } from '../build/dockerfile/failure.ts';
import { parseStages } from '../build/dockerfile/instructions.ts';
import { contentDigest } from '../build/buildkit/content-digest.ts';
import { convert } from '../build/buildkit/convert.ts';
import { specOf } from '../build/buildkit/image-spec.ts';
import { llbNode, nodesOf } from '../build/buildkit/llb.ts';
import { planStages } from '../build/buildkit/stages.ts';
import {
  emptyConfig,
  type Image,
  digestOf,
  type LayerNode,
  sealImage,
  sealLayer,
  treeTar,
  ArchiveError,
  readTar,
  unpackLayer,
} from '../../content/index.ts';
import { Linter } from '../build/lint/linter.ts';
import { valueIn } from '../../../api/versions/index.ts';
import { UnionFs } from '../files/union-fs.ts';
import { freezeUpper } from '../files/upper-tree.ts';
import { importImage } from './import.ts';
import { ArchiveFiles } from './archive-files.ts';
import { readImages } from './load.ts';
import { saveArchive } from './save.ts';
import { NEWEST } from '../build/dockerfile/dialect.ts';

function accepted(work: () => void): boolean {
  try {
    work();
    return true;
  } catch (error) {
    if (error instanceof BuildFailure || error instanceof ArchiveError) return false;
    if (error instanceof SysError) return false;
    throw error;
  }
}

const CREATED = '2026-11-25T00:00:00Z';

function imageOf(tree: LayerNode): Image {
  return sealImage({
    created: CREATED,
    author: '',
    architecture: 'amd64',
    os: 'linux',
    dockerVersion: '',
    comment: '',
    container: '',
    parent: '',
    config: emptyConfig(),
    containerConfig: emptyConfig(),
    history: [{ created: CREATED, createdBy: 'x', comment: '', emptyLayer: false }],
    layers: [sealLayer(tree)],
  });
}

export const hostileLab = {
  /** Parses a Dockerfile and converts it to a BuildKit build graph (LLB), without running the build. */
  dockerfile(text: string, buildArgs: ReadonlyMap<string, string>, heredocs: boolean): boolean {
    return accepted(() => {
      const { lines, dialect } = parseDockerfile(text, heredocs ? NEWEST : { minor: 2 });
      const parsed = parseStages(lines);
      const options = { buildArgs, target: '', noCache: false, dialect };
      const plan = planStages(parsed, options);
      if (plan.badName) throw plan.badName;
      const empty: LayerNode = { type: 'dir', mode: 0o755, uid: 0, gid: 0, mtimeUs: 0 };
      for (const state of plan.reachable)
        if (!state.base && !state.isScratch) state.image = specOf(imageOf(empty));
      const local = { kind: 'local', name: 'context', session: '', sharedKeyHint: '' } as const;
      const op = { ...local, followPaths: undefined, excludes: [] };
      const context = llbNode(op, [], { name: 'context' });
      convert({
        buildArgs,
        labels: new Map(),
        platform: '',
        dialect,
        forcePull: false,
        canMerge: true,
        network: '',
        extraHosts: [],
        plan,
        context,
        folder: () => context,
        ignored: undefined,
        linter: new Linter(''),
        inRelease: (difference) => valueIn('28', difference),
      });
      if (plan.target.node) nodesOf(plan.target.node);
    });
  },
  /** Reads a build context and the paths in it that COPY would access. */
  context(bytes: Uint8Array, path: string, fs: (tree: LayerNode) => UnionFs): boolean {
    return accepted(() => {
      const selector = { path, wildcard: true, follow: true };
      contentDigest({ fs: fs(readTree(bytes)), modes: new Map() }, [selector]);
    });
  },
  load(bytes: Uint8Array): boolean {
    return accepted(() => void readImages(new ArchiveFiles(bytes, '0'), new Map()));
  },
  import(bytes: Uint8Array): boolean {
    const config = emptyConfig();
    const options = { source: '-', message: '', created: CREATED, engineVersion: '', config };
    return accepted(() => void importImage(bytes, options));
  },
  /** Creates an archive that `load` accepts. */
  saved(tree: LayerNode): Uint8Array {
    return saveArchive([{ image: imageOf(tree), names: [] }]);
  },
  tar: (tree: LayerNode): Uint8Array => treeTar(tree),
  /**
   * Runs a file operation. Returns true if it succeeds, and false if it fails with an expected error, such as
   * an errno.
   */
  attempt: accepted,
  /**
   * Writes the upper directory as a layer archive, unpacks it and archives it again. Returns true if the two
   * archives match.
   */
  layerAgrees(fs: UnionFs): boolean {
    const tar = treeTar(freezeUpper(fs.root.upper!));
    const again = treeTar(unpackLayer(readTar(tar)));
    return described(tar) === described(again);
  },
};

/** Describes a tar archive with one line per entry. For whiteouts, only the name is significant. */
function described(tar: Uint8Array): string {
  const lines = readTar(tar).map((entry) => {
    const { name, type, mode, uid, gid, linkname, data } = entry;
    if (/(^|\/)\.wh\./.test(name)) return name;
    return [name, type, mode, uid, gid, linkname, digestOf(data)].join(' ');
  });
  return lines.join('\n');
}
