/** Trials of changes to a Dockerfile. A change is offered only if it helps, and the image works as before. */
import {
  notesOf,
  type FolderEntry,
  type ImageFilesXray,
  type InheritedConfig,
} from '../../api/index.ts';
import type { BackgroundCopy } from '../../host/index.ts';
import { decodeUtf8 } from '../../lib/base/index.ts';
import { baseOf } from '../../lib/go-compat/index.ts';
import {
  candidatesFor,
  edited,
  MIN_SAVED_BYTES,
  type Candidate,
  type Project,
} from './candidates.ts';
import { previewBuild, readJson, type Draft, type Preview } from './preview.ts';

/** `rebuild` is the virtual time of a build after a change to the source code. */
interface Gain {
  readonly of: 'secrets' | 'bytes' | 'rebuild';
  readonly before: number;
  readonly after: number;
}

export type Improvement = Candidate & {
  readonly gain: Gain;
  /** Whether the container worked, as opposed to failing in the same way, say for lack of its database. */
  readonly works: boolean;
  /** The changed Dockerfile, and `.dockerignore` if that changes too. */
  readonly files: readonly Draft[];
};

const MAX_TRIALS = 6;
/** Files that differ between any two builds. */
const INCIDENTAL = /^\/var\/(log|cache)\/|\/(\.npm|\.cache|__pycache__)(\/|$)|\.dockerignore$/;
/** Many Dockerfiles have no EXPOSE. */
const USUAL_PORTS = [80, 3000, 5000, 8000, 8080];

async function readProject(copy: BackgroundCopy, preview: Preview): Promise<Project | undefined> {
  const { draft, image, command } = preview;
  if (!image) return undefined;
  const read = <T>(look: string) => readJson<T>(copy, draft.node, look);
  const file = (path: string) => `/xray/files?path=${encodeURIComponent(path)}`;
  const path = `${command.context}/.dockerignore`;
  const [files, details, entries, { answer }] = await Promise.all([
    read<ImageFilesXray>(`/xray/image-files?image=${image.id}&visible=1`),
    read<{ Config: InheritedConfig }>(`/images/${image.id}/json`),
    read<FolderEntry[]>(file(command.context)),
    copy.step({ node: draft.node, look: file(path) }),
  ]);
  if (!files || !details || !entries) return undefined;
  return {
    ...preview,
    files: files.visible,
    config: details.Config,
    names: entries.map(({ name }) => name),
    ignoreFile: { path, text: answer?.status === 200 ? decodeUtf8(answer.body) : '' },
  };
}

/** Starts a container. Returns its state, then its HTTP statuses or, if it has succeeded, its output. */
async function behaviorOf(copy: BackgroundCopy, { draft, image, config }: Project) {
  const exposed = Object.keys(config.ExposedPorts ?? {}).map((port) => Number.parseInt(port));
  // untranslated: a script
  const command = `c=$(docker run -d -h trial ${image!.id}); sleep 5
state=$(docker inspect -f '{{.State.Status}} {{.State.ExitCode}}' $c); echo $state
ip=$(docker inspect -f '{{.NetworkSettings.Networks.bridge.IPAddress}}' $c)
case $state in
  'exited 0') docker logs $c 2>&1;;
  running*) for port in ${[...new Set([...exposed, ...USUAL_PORTS])].join(' ')}; do
    curl -s -m 5 -o /dev/null -w '%{http_code}\\n' $ip:$port; done;;
esac
docker rm -f $c >/dev/null`;
  const { stdout, exitCode } = await copy.step({ node: draft.node, command });
  return exitCode === 0 ? stdout : undefined;
}

/** Whether both images have the same files, apart from those that the change is meant to drop. */
function keepsFiles(candidate: Candidate, before: Project, after: Project): boolean {
  const dropped = [baseOf(before.draft.path), ...('names' in candidate ? candidate.names : [])];
  const matters = (path: string) =>
    candidate.kind === 'stage'
      ? path === candidate.program
      : !INCIDENTAL.test(path) && !path.split('/').some((name) => dropped.includes(name));
  const listOf = ({ files }: Project) =>
    files
      .flatMap(({ path, bytes, digest }) => (matters(path) ? `${path} ${bytes} ${digest}` : []))
      .sort()
      .join('\n');
  return listOf(before) === listOf(after);
}

/** A built project on its copy. Each measurement is made at most once. */
function sideOf(copy: BackgroundCopy, project: Project) {
  const change = { path: `${project.command.context}/changed-source`, text: 'changed\n' };
  let behavior: Promise<string | undefined> | undefined;
  let rebuild: Promise<Preview> | undefined;
  return {
    project,
    bytes: project.image!.bytes,
    secrets: project.waste.flatMap(({ secrets }) => secrets).length,
    behavior: () => (behavior ??= behaviorOf(copy, project)),
    rebuild: () => (rebuild ??= previewBuild(copy, project.draft, [change])),
  };
}

type Side = ReturnType<typeof sideOf>;

async function gainOf(candidate: Candidate, old: Side, now: Side): Promise<Gain | undefined> {
  if (now.secrets > old.secrets || now.bytes > old.bytes + MIN_SAVED_BYTES) return undefined;
  if (candidate.kind === 'reorder') {
    const slow = await old.rebuild();
    const fast = await now.rebuild();
    const installs = ({ steps }: Preview) =>
      steps.filter(({ text, state }) => text === candidate.install && state === 'miss').length;
    return slow.image && fast.image && installs(fast) < installs(slow)
      ? { of: 'rebuild', before: slow.image.us, after: fast.image.us }
      : undefined;
  }
  if (now.secrets < old.secrets) return { of: 'secrets', before: old.secrets, after: now.secrets };
  return old.bytes - now.bytes >= MIN_SAVED_BYTES
    ? { of: 'bytes', before: old.bytes, after: now.bytes }
    : undefined;
}

async function tryChange(copy: BackgroundCopy, old: Side, candidate: Candidate) {
  const { draft, ignoreFile } = old.project;
  const files = [draft, ...(candidate.kind === 'ignore' ? [ignoreFile] : [])].map((file) => ({
    ...file,
    node: draft.node,
    text: edited(file, candidate.edits),
  }));
  const project = await readProject(copy, await previewBuild(copy, files[0]!, files.slice(1)));
  if (!project || !keepsFiles(candidate, old.project, project)) return undefined;
  const now = sideOf(copy, project);
  // This comes first, because a rebuild moves the tag, which may delete the image.
  const behavior = await old.behavior();
  if (behavior === undefined || behavior !== (await now.behavior())) return undefined;
  const gain = await gainOf(candidate, old, now);
  if (!gain) return undefined;
  // A placeholder answers whatever its files are.
  const works = notesOf(old.project.config).length === 0 && /^(exited 0|[23]\d\d)$/m.test(behavior);
  // Only a working container shows that it doesn't need the files that are gone.
  const losesFiles =
    candidate.kind === 'stage' ||
    (candidate.kind === 'ignore' && !keepsFiles({ ...candidate, names: [] }, old.project, project));
  return losesFiles && !works ? undefined : { ...candidate, gain, works, files };
}

/** The first change that passes its trial. `copy` has built `preview`, and `open` makes a new copy. */
export async function improve(
  copy: BackgroundCopy,
  preview: Preview,
  open: () => Promise<BackgroundCopy>,
  skipped: readonly Candidate['kind'][] = [],
): Promise<Improvement | undefined> {
  const project = await readProject(copy, preview);
  if (!project) return undefined;
  const old = sideOf(copy, project);
  const candidates = candidatesFor(project).filter(({ kind }) => !skipped.includes(kind));
  for (const candidate of candidates.slice(0, MAX_TRIALS)) {
    const other = await open();
    const tried = await tryChange(other, old, candidate);
    await other.close();
    if (tried) return tried;
  }
  return undefined;
}
