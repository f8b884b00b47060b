/** The views in the More menu: container runtimes, other orchestrators, LinuxKit, and experiments. */
import { ElectionTimes } from '../experiments/ElectionTimes';
import { GossipExperiments } from '../experiments/GossipExperiments';
import { MORE_VIEWS } from '../navigation/table';
import { ControlLoops } from './ControlLoops';
import { LinuxKit } from './LinuxKit';
import { Runtimes } from './Runtimes';
import { useBeyond } from '../navigation/beyond-store';
import './beyond.css';

const PARTS = {
  runtimes: Runtimes,
  loops: ControlLoops,
  linuxkit: LinuxKit,
  elections: ElectionTimes,
  rumors: GossipExperiments,
};

export function BeyondView() {
  const part = useBeyond((s) => s.part);
  const [, title] = MORE_VIEWS.find(([name]) => name === part)!;
  const Part = PARTS[part];
  return (
    <div className="beyond" tabIndex={0} role="region" aria-label={title}>
      <Part />
    </div>
  );
}
