/** The Processes view: a container is a group of processes with its own namespaces and cgroup limits. */
import { rich } from '../../kit/language.ts';
import { inContext, localized, t } from '../../../i18n/index.ts';
import { withoutDigest, type ContainerSummary } from '../../../api/index.ts';
import { bytesSize } from '../../../lib/go-compat/index.ts';
import { containerName } from '../../../model/index.ts';
import { Tabs, type Tab } from '../../kit/controls/Tabs.tsx';
import { Cause } from '../parts/Facts.tsx';
import { RunOffer } from '../layers/RunOffer.tsx';
import { useModel, useNode } from '../../state/cluster-store.ts';
import { lastChange, useCommands } from '../../state/command-store.ts';
import { UnknownEngine } from '../parts/UnknownEngine.tsx';
import { moveSelection, useSelectedContainer } from '../focus/selected.ts';
import { useSubject } from '../focus/use-subject.ts';
import { WhyButton } from '../why/WhyButton.tsx';
import { openMenuOn } from '../menu/menu-store.ts';
import { chooseContainer, showTab, useChosen, type ProcessesTab } from './chosen.ts';
import { Diagram } from './Diagram.tsx';
import { Gauges } from './Gauges.tsx';
import { boundariesOf, gaugesOf } from './model.ts';
import { Mounts } from './Mounts.tsx';
import { Namespaces } from './Namespaces.tsx';
import { Network } from './Network.tsx';
import { ProcessTree } from './ProcessTree.tsx';
import { useContainer, type ContainerRecord, type Reading } from './use-container.ts';
import './processes.css';

const TABS: readonly Tab<ProcessesTab>[] = localized(() => [
  { id: 'diagram', label: t`Diagram` },
  { id: 'tree', label: t`Tree` },
  { id: 'namespaces', label: t`Namespaces` },
  { id: 'network', label: t`Network` },
  { id: 'mounts', label: t`Mounts` },
]);

function pick(node: string, container?: string): void {
  chooseContainer(node, container);
  moveSelection(node, container);
}

export function ProcessesView() {
  const nodes = useModel((model) => model.detailed);
  useSelectedContainer(chooseContainer);
  const chosen = useChosen();
  const subject = useSubject(chosen.node);
  const { node } = subject;
  const facts = useNode(node);
  const containers = facts?.engine?.containers.map(({ record }) => record) ?? [];
  const container =
    containers.find((c) => c.Id === chosen.container) ??
    containers.find((c) => c.Id === subject.container) ??
    containers.find((c) => c.ImageID === subject.image) ??
    containers.find((c) => c.State === 'running') ??
    containers[0];
  return (
    <div className="lens-framed" onContextMenu={(event) => openMenuOn(node, event)}>
      <header className="lens-bar processes-bar">
        <Tabs
          label={t`Parts of the Processes view`}
          tabs={TABS}
          selected={chosen.tab}
          onSelect={showTab}
        />
        <select aria-label={t`Node`} value={node} onChange={(event) => pick(event.target.value)}>
          {nodes.map(({ name }) => (
            <option key={name} value={name} translate="no">
              {name}
            </option>
          ))}
        </select>
        {container && (
          <select
            aria-label={t`Container`}
            className="lens-target"
            value={container.Id}
            onChange={(event) => pick(node, event.target.value)}
          >
            {containers.map((c) => (
              <option key={c.Id} value={c.Id} translate="no">
                {containerName(c.Names[0])} ({c.State})
              </option>
            ))}
          </select>
        )}
      </header>
      {container ? (
        <Body key={container.Id} node={node} container={container} containers={containers} />
      ) : facts?.unknown ? (
        <UnknownEngine node={facts} />
      ) : (
        <NoContainers node={node} />
      )}
    </div>
  );
}

function NoContainers({ node }: { readonly node: string }) {
  const text = 'docker run -d --name web -p 8080:80 --memory 64m nginx:1.13';
  const command = <RunOffer node={node} text={text} />;
  return (
    <div className="lens-empty">
      <p>
        {t`${node} has no container yet. A container is a process with its own namespaces and resource limits.`}
        <br />
        {rich`${command} starts one.`}
      </p>
    </div>
  );
}

interface BodyProps {
  readonly node: string;
  readonly container: ContainerSummary;
  readonly containers: readonly ContainerSummary[];
}

function Body({ node, container, containers }: BodyProps) {
  const reading = useContainer(node, container.Id);
  const tab = useChosen((s) => s.tab);
  const address = useNode(node)?.address ?? '';
  if (!reading) {
    return <p className="processes-loading" role="status">{t`Loading…`}</p>;
  }
  const { status, record, xray, samples } = reading;
  const name = containerName(record.Name);
  const boundaries = boundariesOf(xray, record, { node, address, containers });
  if (xray.cgroup && tab === 'diagram') {
    return (
      <div className="processes-picture">
        <Diagram
          node={node}
          name={name}
          status={status}
          boundaries={boundaries}
          state={record.State.Status}
          processes={xray.processes}
        />
        <Gauges gauges={gaugesOf(xray, samples)} />
      </div>
    );
  }
  return (
    <div
      className="container-facts"
      tabIndex={0}
      role="region"
      aria-label={t`Container ${name}`}
      data-scrolls
    >
      <Heading reading={reading} />
      {!xray.cgroup ? (
        <Stopped node={node} record={record} />
      ) : (
        <>
          {tab === 'tree' && <ProcessTree node={node} xray={xray} />}
          {tab === 'namespaces' && <Namespaces node={node} xray={xray} boundaries={boundaries} />}
          {tab === 'network' && (
            <Network node={node} xray={xray} record={record} ports={container.Ports} />
          )}
          {tab === 'mounts' && <Mounts xray={xray} record={record} />}
        </>
      )}
    </div>
  );
}

function Heading({ reading: { record, status, xray } }: { readonly reading: Reading }) {
  const last = useCommands((s) => lastChange(s.commands)?.id);
  return (
    <header className="container-what">
      <p>
        <b translate="no" title={record.Name.slice(1)}>
          {containerName(record.Name)}
        </b>{' '}
        <code>{record.Id.slice(0, 12)}</code>{' '}
        {inContext('image of a container')`from ${withoutDigest(record.Config.Image)}`}{' '}
        <em translate="no" data-state={record.State.Status}>
          {status}
        </em>
      </p>
      {/* The caption below the view already names the last command. */}
      {xray.cause !== last && <Cause id={xray.cause} />}
    </header>
  );
}

function Stopped({ node, record }: { readonly node: string; readonly record: ContainerRecord }) {
  const { Status, ExitCode, OOMKilled, Error: error } = record.State;
  const limit = record.HostConfig.Memory;
  const text = `docker start ${record.Name.slice(1)}`;
  return (
    <div className="container-stopped" data-killed={OOMKilled}>
      {OOMKilled && (
        <b>
          {limit
            ? t`✕ Out of memory: the kernel killed a process at the limit of ${bytesSize(limit)}.`
            : t`✕ Out of memory: the kernel killed a process.`}
        </b>
      )}
      <p>
        {error
          ? t`The container failed to start.`
          : Status === 'created'
            ? t`The container was never started.`
            : t`The container exited with code ${ExitCode}.`}{' '}
        {t`Without a process, it has no namespaces and no cgroup. Its writable layer and its configuration are still on disk.`}{' '}
        {(error || Status !== 'created') && (
          <WhyButton subject={{ type: 'container', name: record.Name.slice(1), node }} />
        )}
      </p>
      <RunOffer node={node} text={text} />
    </div>
  );
}
