/** Let it happen here: a failed drill's commands in the learner's own terminals, and the way back. */
import { english, formatList, t } from '../../../i18n/index.ts';
import { playAction } from '../../../host/run/play-script.ts';
import type { DrillFailure } from '../../../labs/checks/drills.ts';
import { shellName, type LabShell } from '../../../labs/index.ts';
import { SECOND_US, singleQuote } from '../../../lib/base/index.ts';
import { currentLab, noteHappening, rewindWork, useLab } from '../../lab-state/lab-store.ts';
import { freeShellOn } from '../../lab-state/run-command.ts';
import { host, simulated } from '../../state/cluster.ts';
import { applyNotice } from '../../state/cluster-store.ts';
import { syncState } from '../../state/cluster-waits.ts';
import { usePage } from '../../state/page-store.ts';
import { folderOf, readProject, withoutGit } from '../project/project-files.ts';
import { assertActive, pursue, report } from '../solutions/catch-up.ts';
import { fastForward } from '../solutions/pace.ts';
import { describeLine, labDriver } from '../solutions/perform.ts';
import { currentPoint } from '../steps/step-clock.ts';
import { rewindTo } from '../undo/rewind.ts';
import { editedPaths, leftByDrill, withoutDrill } from './kept-edits.ts';

const ownFiles = async () => withoutGit(await readProject(currentLab()).catch(() => []));

const inThisStep = (work: () => Promise<void>) =>
  pursue({ step: useLab.getState().progress.step }, work);

/** The learner's programs keep running in their terminals, as they did in the drill's copy. */
function freeShells() {
  const chosen = new Map<string, LabShell>();
  return async (shell: LabShell): Promise<LabShell> => {
    const { node } = shell;
    const { panes, more } = usePage.getState().shells;
    const taken = [...panes, ...more, ...chosen.values()].filter((each) => each.node === node);
    const slot = async () =>
      shell.slot
        ? 1 + Math.max(0, ...taken.map((each) => each.slot ?? 0))
        : (await freeShellOn(node)).slot;
    if (!chosen.has(shellName(shell))) chosen.set(shellName(shell), { node, slot: await slot() });
    return chosen.get(shellName(shell))!;
  };
}

export const letHappen = ({ played }: DrillFailure): Promise<void> =>
  inThisStep(async () => {
    const before = await ownFiles();
    const start = await currentPoint();
    noteHappening({ start, texts: {} });
    const driver = labDriver(await fastForward(assertActive));
    const shellFor = freeShells();
    const own: typeof driver = {
      ...driver,
      type: async (effect) => driver.type({ ...effect, shell: await shellFor(effect.shell) }),
      press: async (effect) => driver.press({ ...effect, shell: await shellFor(effect.shell) }),
    };
    try {
      for (const action of played) {
        if (action.kind === 'add') {
          if (!driver.nodes().includes(action.node)) await host().addNode();
          await driver.sleep({ kind: 'sleep', us: SECOND_US });
          continue;
        }
        if (action.kind !== 'pause' && action.kind !== 'wait') report(describeLine(action));
        // The page may not have heard of a new node yet.
        await syncState();
        if (await playAction(action, own)) break;
      }
    } finally {
      noteHappening({ start, ...leftByDrill(before, await ownFiles()) });
    }
  });

/** The files that the learner has edited on the drill's branch. */
export async function editsOnBranch(): Promise<string[]> {
  const { happening } = useLab.getState();
  const files = await readProject(currentLab()).catch(() => undefined);
  return happening && files ? editedPaths(happening, withoutGit(files)) : [];
}

/** Restores the cluster, and then makes the edits with these paths again. */
export const goBack = (paths: readonly string[]): Promise<void> =>
  inThisStep(async () => {
    const { start, texts } = useLab.getState().happening!;
    report(english`Restoring your cluster…`);
    const edited = await ownFiles();
    const isRewound = await rewindTo(start);
    await syncState();
    rewindWork({ happening: undefined, ...(isRewound && { due: start.due }) });
    if (!isRewound) return;
    const originals = await ownFiles();
    const lost: string[] = [];
    for (const path of paths) {
      const [original, own] = [originals, edited].map((all) => all.find((f) => f.path === path));
      const file = own && path in texts ? withoutDrill(original, texts[path]!, own) : own;
      const place = `${folderOf(currentLab())}/${path}`;
      if (file) await host().writeFile('node1', place, file.data, file.mode);
      else if (own) lost.push(path);
      // untranslated: a command
      else await simulated().exec({ node: 'node1', command: `rm -f ${singleQuote(place)}` });
    }
    const text = t`The drill had changed the same lines, so your edits of ${formatList(lost)} weren’t kept. They are on the branch that you left.`;
    if (lost.length > 0) applyNotice(text, false);
  });
