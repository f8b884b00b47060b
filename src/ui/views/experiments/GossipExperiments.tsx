/** The two experiments on gossip, side by side. */
import { Lifeguard } from './Lifeguard.tsx';
import { RumorExperiment } from './RumorExperiment.tsx';
import './experiments.css';

export function GossipExperiments() {
  return (
    <div className="gossip-experiments" data-scrolls>
      <RumorExperiment />
      <Lifeguard />
    </div>
  );
}
