/** Follows the learner's files while a lab needs them: to keep a chapter's, and to notice a stale verdict. */
import { create } from 'zustand';
import { hasDrills } from '../../../labs/index.ts';
import { Fingerprint } from '../../../lib/base/index.ts';
import { isBusy, useLab } from '../../lab-state/lab-store.ts';
import { checkView } from '../../state/check-view.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { useCommands } from '../../state/command-store.ts';
import { onFileWritten } from '../../terminal/editor/machine-files.ts';
import { keepChapter, reportNotKept } from './chapters.ts';
import { digestOf, readProject, TooLarge, withoutGit } from './project-files.ts';

const PAUSE_MS = 300;
/** A program in a container, or the file tree, can change a file without any command. */
const POLL_MS = 2000;

/** A digest of the files, a space, and a digest of the deployment. It is '' until they have been read. */
export const useProjectStamp = create(() => '');

const digest = (value: unknown) => new Fingerprint().text(JSON.stringify(value)).digest();

/** Swarm replaces tasks by itself, so only their services count. */
function deployment() {
  const screens = Object.values(checkView().screens);
  const { services = [], nodes = [] } = screens.find(({ cluster }) => cluster)?.cluster ?? {};
  const containers = screens
    .flatMap((screen) => screen.containers)
    .filter(({ Labels, State }) => !Labels?.['com.docker.swarm.task.id'] && State !== 'exited');
  return [
    containers.map(({ Id }) => Id).sort(),
    services.map(({ ID, Spec }) => JSON.stringify([ID, Spec])).sort(),
    nodes.map(({ Spec }) => JSON.stringify(Spec)).sort(),
  ];
}

export async function readStamp(): Promise<string> {
  const { lab } = useLab.getState();
  const files = await readProject(lab).catch((error: Error) => {
    if (error instanceof TooLarge && lab.chapter) reportNotKept(error);
  });
  const state = useLab.getState();
  if (state.lab !== lab || isBusy(state)) return useProjectStamp.getState();
  const isPresent = useCluster.getState().knownUntil === undefined;
  if (files && isPresent && !state.preparation) void keepChapter(files);
  const own = withoutGit(files ?? []).map((file) => [file.path, digestOf(file)]);
  const stamp = `${digest(own)} ${digest(deployment())}`;
  useProjectStamp.setState(stamp, true);
  return stamp;
}

let timer: ReturnType<typeof setTimeout> | undefined;
let dueMs = Infinity;

function readSoon(afterMs = PAUSE_MS): void {
  const { lab, progress } = useLab.getState();
  const isNeeded = lab.chapter !== undefined || hasDrills(lab.steps[progress.step]);
  if (!isNeeded || performance.now() + afterMs >= dueMs) return;
  dueMs = performance.now() + afterMs;
  clearTimeout(timer);
  timer = setTimeout(() => {
    dueMs = Infinity;
    if (!isBusy()) void readStamp().then(() => readSoon(POLL_MS));
  }, afterMs);
}

onFileWritten(() => readSoon(0));
useCommands.subscribe(() => readSoon());
useLab.subscribe((state, before) => {
  if (state.progress.step !== before.progress.step || isBusy(before)) readSoon(0);
});
readSoon(0);
