/** The Compose panel of the Overview: a project's status, its services, and what `up` would change. */
import { countOf } from '../words/terms.ts';
import { useEffect } from 'react';
import { t } from '../../../i18n/index.ts';
import type { ProjectLocation } from '../../../api/index.ts';
import { nodeNamed, type ClusterModel } from '../../../model/index.ts';
import { useModel } from '../../state/cluster-store.ts';
import { usePage, visitNode } from '../../state/page-store.ts';
import { chooseProject, drawProject, useChosen } from './chosen.ts';
import './compose.css';
import { NoProject } from './NoProject.tsx';
import { shortPath } from './paths.ts';
import { Plan } from './Plan.tsx';
import { PROJECT_LABEL, summaryOf, type ProjectView } from '../../../model/host/index.ts';
import { ServiceList } from './ServiceList.tsx';
import { statusText } from './status-words.ts';
import { useProject } from './use-project.ts';

/** The active terminal's node, unless only other nodes have Compose containers. */
function defaultNode({ detailed }: ClusterModel, active: string): string {
  const names = detailed
    .filter(({ engine }) => engine?.containers.some(({ record }) => PROJECT_LABEL in record.Labels))
    .map(({ name }) => name);
  return names.includes(active) ? active : (names[0] ?? active);
}

/** Makes the scene show the project from inside its node, for as long as the panel is open. */
function useSceneFor(node: string, project: ProjectView | undefined): void {
  const hasProject = project !== undefined;
  useEffect(() => drawProject(node, project), [node, project]);
  useEffect(() => (hasProject ? visitNode(node) : undefined), [node, hasProject]);
}

export function ComposeView() {
  const active = usePage((s) => s.terminal);
  const nodes = useModel((s) => s.detailed);
  const chosen = useChosen();
  const fallback = useModel((s) => defaultNode(s, active));
  const node = nodes.some(({ name }) => name === chosen.node) ? chosen.node! : fallback;
  const reading = useProject(node, chosen.project);
  const isUnknown = useModel((model) => nodeNamed(model, node)?.unknown !== undefined);
  const project = reading?.project;
  useSceneFor(node, project);
  return (
    <div className="compose" data-scrolls tabIndex={0} role="group" aria-label={t`Compose project`}>
      <header className="compose-choice">
        {nodes.length > 1 && (
          <select
            aria-label={t`Node`}
            value={node}
            onChange={(event) => chooseProject(event.target.value)}
          >
            {nodes.map(({ name }) => (
              <option key={name} value={name} translate="no">
                {name}
              </option>
            ))}
          </select>
        )}
        {project && (
          <select
            aria-label={t`Project`}
            value={valueOf(project)}
            onChange={({ target: { value } }) => {
              const location = reading.locations.find((each) => valueOf(each) === value);
              chooseProject(node, location);
            }}
          >
            {reading.locations.map((location) => (
              <option key={valueOf(location)} value={valueOf(location)} translate="no">
                {titleOf(location)}
              </option>
            ))}
          </select>
        )}
      </header>
      {project && <Project node={node} project={project} />}
      {(reading || isUnknown) && !project && (
        <NoProject node={node} lacksCompose={reading?.lacksCompose ?? false} />
      )}
    </div>
  );
}

const valueOf = ({ name, folder }: Pick<ProjectLocation, 'name' | 'folder'>) => `${name} ${folder}`;

const titleOf = ({ name, containers }: ProjectLocation): string =>
  `${name} (${containers === 0 ? t`not started` : countOf(containers, 'container')})`;

function Project({ node, project }: { readonly node: string; readonly project: ProjectView }) {
  const { folder, xray, services } = project;
  const summary = summaryOf(project);
  const files = (xray?.files ?? []).map((file) => shortPath(file, folder)).join(', ');
  return (
    <>
      <div>
        <p className="compose-summary" role="status" data-tone={summary.tone}>
          {statusText(summary)}
        </p>
        <code>{[folder, files].filter(Boolean).join(' · ')}</code>
      </div>
      {xray?.error !== undefined && <pre className="compose-error">{xray.error}</pre>}
      <Plan node={node} project={project} />
      {services.length > 0 && <ServiceList node={node} services={services} />}
    </>
  );
}
