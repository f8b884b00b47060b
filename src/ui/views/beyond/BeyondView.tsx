/** The views in the More menu: container runtimes, other orchestrators, LinuxKit, and experiments. */
import { ElectionTimes } from '../experiments/ElectionTimes.tsx';
import { GossipExperiments } from '../experiments/GossipExperiments.tsx';
import { MORE_VIEWS } from '../navigation/table.ts';
import { ControlLoops } from './ControlLoops.tsx';
import { LinuxKit } from './LinuxKit.tsx';
import { Runtimes } from './Runtimes.tsx';
import { useBeyond } from '../navigation/beyond-store.ts';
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
