/** The Compose lens: a project's services on their machine, who waits for whom, and what `up` would change. */
import type { ProjectLocation } from '../../../api';
import { useCluster } from '../../state/cluster-store';
import { usePage } from '../../state/page-store';
import './compose.css';
import { Board } from './Board';
import { useChosen } from './chosen';
import { NoProject } from './NoProject';
import { useProject } from './use-project';

export function ComposeView() {
  const front = usePage((s) => s.terminal);
  const nodes = useCluster((s) => s.nodes);
  const chosen = useChosen();
  const node = nodes.some((n) => n.name === chosen.node) ? chosen.node! : front;
  const reading = useProject(node, chosen.project);
  const project = reading?.project;
  return (
    <div className="lens-framed">
      <header className="lens-bar">
        <select
          aria-label="Machine"
          value={node}
          onChange={(event) => useChosen.setState({ node: event.target.value, project: undefined })}
        >
          {nodes.map(({ name }) => (
            <option key={name}>{name}</option>
          ))}
        </select>
        {project && (
          <select
            aria-label="Project"
            className="lens-target"
            value={project.folder}
            onChange={(event) => {
              const place = reading.places.find(({ folder }) => folder === event.target.value);
              useChosen.setState({ node, project: place });
            }}
          >
            {reading.places.map((place) => (
              <option key={`${place.name} ${place.folder}`} value={place.folder}>
                {titleOf(place)}
              </option>
            ))}
          </select>
        )}
      </header>
      {project && <Board key={`${node} ${project.name}`} node={node} project={project} />}
      {reading && !project && (
        <NoProject node={node} lacksCompose={reading.lacksCompose ?? false} />
      )}
    </div>
  );
}

const titleOf = ({ name, containers }: ProjectLocation): string =>
  `${name} (${containers === 0 ? 'not started' : containers})`;
