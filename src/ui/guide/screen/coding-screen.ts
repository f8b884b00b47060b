/** The screen of a step in which the learner writes a program: its editor, its speed and its chart. */
import type { LabShow } from '../../../labs/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import { isNarrow } from '../../kit/use-is-phone.ts';
import { useLab } from '../../lab-state/lab-store.ts';
import { host } from '../../state/cluster.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { useCommands, type CommandRecord } from '../../state/command-store.ts';
import { canType } from '../../state/page-keys.ts';
import { hideEditor, openFile } from '../../terminal/editor/editor-store.ts';
import { directEditor } from '../../terminal/editor/step-file.ts';
import { recordReplicas } from '../../views/traffic/replica-history.ts';
import { watchDeploys } from '../break-it/watch-deploys.ts';

/** Returns a function that ends the step's direction. */
export function directCoding({ edit, deploy, speed, chart }: LabShow): () => void {
  const stops = [
    edit && showFile(edit),
    edit && deploy && watchDeploys({ ...edit, command: deploy }),
    speed && hurryCommands(speed),
    chart && recordReplicas(chart),
  ];
  return () => stops.forEach((stop) => stop && stop());
}

function showFile(edit: NonNullable<LabShow['edit']>): () => void {
  directEditor(edit);
  // In a narrow window, the editor would cover the picture or the terminal.
  if (!isNarrow()) openFile(edit.node, edit.path, { takesKeyboard: !canType() });
  return () => {
    directEditor(undefined);
    const { lab, progress } = useLab.getState();
    if (!lab.steps[progress.step]?.show?.edit) hideEditor();
  };
}

/** Speeds up the cluster while a command on node1 takes over a second, unless the user has set a speed. */
function hurryCommands(speed: number): () => void {
  let isHurrying = false;
  const follow = (isDue: boolean) => {
    if (isDue === isHurrying) return;
    isHurrying = isDue;
    if (useCluster.getState().clock.speed === (isDue ? 1 : speed))
      host().setSpeed(isDue ? speed : 1);
  };
  const stop = useCluster.subscribe(({ clock }) => {
    const isLong = ({ node, at, facts }: CommandRecord) =>
      node === 'node1' &&
      facts?.isTyped &&
      facts.endedAt === undefined &&
      clock.now > at + SECOND_US;
    follow(useCommands.getState().commands.some(isLong));
  });
  return () => {
    stop();
    follow(false);
  };
}
