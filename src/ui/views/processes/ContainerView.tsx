/** The Container lens: a container is processes with namespaces, limits, mounts and a network end, no more. */
import type { ContainerSummary } from '../../../api';
import { Cause } from '../../inspector/Facts';
import { runCommand } from '../../guide/run-command';
import { useCluster } from '../../state/cluster-store';
import { lastChange, useCommands } from '../../state/command-store';
import { usePage } from '../../state/page-store';
import { useChosen } from './chosen';
import './containers.css';
import { Meters } from './Meters';
import { Mounts } from './Mounts';
import { Namespaces } from './Namespaces';
import { Network } from './Network';
import { Processes } from './Processes';
import { useContainer } from './use-container';
import { containerName, imageOf } from '../../state/words';

const NONE: readonly ContainerSummary[] = [];

export function ContainerView() {
  const front = usePage((s) => s.terminal);
  const nodes = useCluster((s) => s.nodes);
  const chosen = useChosen();
  const node = nodes.some((n) => n.name === chosen.node) ? chosen.node! : front;
  const containers = useCluster((s) => s.screens[node]?.containers ?? NONE);
  const container =
    containers.find((c) => c.Id === chosen.container) ??
    containers.find((c) => c.State === 'running') ??
    containers[0];
  return (
    <div className="lens-framed">
      <header className="lens-bar">
        <select
          aria-label="Machine"
          value={node}
          onChange={(event) =>
            useChosen.setState({ node: event.target.value, container: undefined })
          }
        >
          {nodes.map(({ name }) => (
            <option key={name}>{name}</option>
          ))}
        </select>
        {container && (
          <select
            aria-label="Container"
            className="lens-target"
            value={container.Id}
            onChange={(event) => useChosen.setState({ node, container: event.target.value })}
          >
            {containers.map((c) => (
              <option key={c.Id} value={c.Id}>
                {containerName(c.Names[0])} ({c.State})
              </option>
            ))}
          </select>
        )}
      </header>
      {container ? (
        <Facts key={container.Id} node={node} container={container} />
      ) : (
        <NoContainers node={node} />
      )}
    </div>
  );
}

function NoContainers({ node }: { readonly node: string }) {
  const text = 'docker run -d --name web -p 8080:80 --memory 64m nginx:1.13';
  return (
    <div className="lens-empty">
      <p>
        {node} has no container yet. A container is a process that sees other namespaces than the
        rest of the machine and is held to limits.
        <br />
        <button
          type="button"
          className="lens-offer"
          onClick={() => void runCommand({ node, text })}
        >
          <code>{text}</code> Run
        </button>{' '}
        starts one.
      </p>
    </div>
  );
}

interface FactsProps {
  readonly node: string;
  readonly container: ContainerSummary;
}

function Facts({ node, container }: FactsProps) {
  const reading = useContainer(node, container.Id);
  const last = useCommands((s) => lastChange(s.commands)?.id);
  if (!reading) return null;
  const { status, record, xray, samples } = reading;
  const name = record.Name.slice(1);
  return (
    <div className="container-facts" tabIndex={0} role="region" aria-label={`Container ${name}`}>
      <header className="container-what">
        <p>
          <b title={name}>{containerName(name)}</b> <code>{record.Id.slice(0, 12)}</code> from{' '}
          {imageOf(record.Config.Image)}
          <em data-state={container.State}>{status}</em>
          {record.State.OOMKilled && <em data-state="dead">killed for memory</em>}
        </p>
        {/* The sentence below the picture has the last command already. */}
        {xray.cause !== last && <Cause id={xray.cause} />}
      </header>
      {xray.cgroup ? (
        <>
          <Processes node={node} xray={xray} />
          <Meters xray={xray} samples={samples} />
          <Namespaces node={node} xray={xray} record={record} />
          <Network node={node} xray={xray} record={record} ports={container.Ports} />
          <Mounts xray={xray} record={record} />
        </>
      ) : (
        <Stopped node={node} name={name} state={record.State.Status} code={record.State.ExitCode} />
      )}
    </div>
  );
}

interface StoppedProps {
  readonly node: string;
  readonly name: string;
  readonly state: string;
  readonly code: number;
}

function Stopped({ node, name, state, code }: StoppedProps) {
  return (
    <p className="container-stopped">
      {state === 'created' ? 'It was never started' : `It ended with exit code ${code}`}: no
      process, so there are no namespaces and no control group. Its writable layer and its record
      are still on the disk.{' '}
      <button
        type="button"
        className="lens-offer"
        onClick={() => void runCommand({ node, text: `docker start ${name}` })}
      >
        <code>docker start {name}</code> Run
      </button>
    </p>
  );
}
