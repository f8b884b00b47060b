/** The processes and namespaces of node1's newest container, or the CPU time of each container, in a figure. */
import { containerName } from '../../../model/index.ts';
import { useNode } from '../../state/cluster-store.ts';
import { boundaryText, Diagram, processText } from '../../views/processes/Diagram.tsx';
import { Dial } from '../../views/processes/Gauges.tsx';
import { boundariesOf, gaugesOf } from '../../views/processes/model.ts';
import { useContainer } from '../../views/processes/use-container.ts';
import '../../views/processes/processes.css';
import type { ViewProps } from './Picture.tsx';

const NODE = 'node1';

const MAX_DIALS = 3;

export const ProcessesFigure = (props: ViewProps) =>
  props.details.includes('cpu') ? <CpuDials /> : <Namespaces {...props} />;

function CpuDials() {
  const containers = useNode(NODE)?.engine?.containers ?? [];
  const running = containers.filter(({ state }) => state === 'running').slice(0, MAX_DIALS);
  return (
    <div className="figure-dials">
      {running.toReversed().map(({ id, name }) => (
        <CpuDial key={id} id={id} name={name} />
      ))}
    </div>
  );
}

function CpuDial({ id, name }: Record<'id' | 'name', string>) {
  const reading = useContainer(NODE, id);
  const gauge =
    reading && gaugesOf(reading.xray, reading.samples, true).find((g) => g.id === 'cpu');
  return gauge?.value !== undefined && <Dial gauge={{ ...gauge, name, limit: '', history: [] }} />;
}

function Namespaces({ details }: ViewProps) {
  const { address = '', engine } = useNode(NODE) ?? {};
  const containers = engine?.containers.map(({ record }) => record) ?? [];
  const reading = useContainer(NODE, containers[0]?.Id ?? '');
  if (!reading) return null;
  const { record, xray } = reading;
  const boundaries = boundariesOf(xray, record, { node: NODE, address, containers }).filter(
    ({ name }) => details.length === 0 || details.includes(name),
  );
  const outside = details.length === 1 && details[0] === 'pid' ? (xray.outside ?? []) : [];
  const texts = [
    ...outside.map((each) => processText(each, 0)),
    ...xray.processes.map((each) => processText(each)),
    ...boundaries.map(boundaryText),
  ];
  return (
    <div className="figure-processes" role="img" aria-label={texts.join('. ')}>
      <div className="processes-picture" inert>
        <Diagram
          node={NODE}
          name={containerName(record.Name)}
          status={xray.cgroup ? '' : reading.status}
          state={record.State.Status}
          boundaries={boundaries}
          processes={xray.processes}
          outside={outside}
        />
      </div>
    </div>
  );
}
