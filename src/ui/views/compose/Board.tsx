/** One project: the sentence that matters now, its services as they wait for each other, and what `up` would do. */
import { useEffect, useRef, useState } from 'react';
import { joinNames } from '../../state/words';
import { shortPath } from './paths';
import { Plan } from './Plan';
import type { ProjectView, ServiceView } from './project-view';
import { ServiceList } from './ServiceList';
import { ServicePicture } from './ServicePicture';

/** Below this the services stand in a list. */
const PICTURE_MIN = 460;

interface BoardProps {
  readonly node: string;
  readonly project: ProjectView;
}

export function Board({ node, project }: BoardProps) {
  const place = useRef<HTMLDivElement>(null);
  const [width, setWidth] = useState(0);
  useEffect(() => {
    const observer = new ResizeObserver(([entry]) => setWidth(entry!.contentRect.width));
    observer.observe(place.current!);
    return () => observer.disconnect();
  }, []);
  const { services, name, folder, xray } = project;
  const files = (xray?.files ?? []).map((file) => shortPath(file, folder)).join(', ');
  return (
    <div className="compose" role="region" aria-label={`Compose project ${name}`}>
      <header className="compose-what">
        <p className="compose-story" role="status" data-tone={toneOf(project)}>
          {storyOf(project)}
        </p>
        <p>
          <b>{name}</b> on {node}
          {folder !== '' && (
            <>
              {' · '}
              <code>{folder}</code>
            </>
          )}
          {files !== '' && ` · ${files}`}
        </p>
      </header>
      <div className="compose-services" tabIndex={0} ref={place} role="group" aria-label="Services">
        {xray?.error !== undefined && <pre className="compose-error">{xray.error}</pre>}
        {width >= PICTURE_MIN && services.length > 0 && (
          <ServicePicture node={node} services={services} width={width} />
        )}
        {width > 0 && width < PICTURE_MIN && <ServiceList node={node} services={services} />}
      </div>
      <Plan node={node} project={project} />
    </div>
  );
}

const withDisc = ({ services }: ProjectView, disc: ServiceView['standing']['disc']) =>
  services.filter(({ standing }) => standing.disc === disc);

function toneOf(project: ProjectView): string {
  if (project.xray?.error !== undefined || withDisc(project, 'failed').length > 0) return 'failed';
  return withDisc(project, 'pending').length > 0 ? 'pending' : 'calm';
}

/** What keeps the project from running, or that it does. */
function storyOf(project: ProjectView): string {
  const { services, xray } = project;
  if (xray?.error !== undefined) return `Compose cannot use the files of ${project.name}.`;
  const failed = withDisc(project, 'failed');
  // "migrate ended with 1, so web does not start" says more than "migrate: ended with 1".
  const blocked = failed.find(({ name, standing }) => standing.text.includes(`so ${name} `));
  if (blocked) return `${blocked.standing.text}.`;
  const pending = withDisc(project, 'pending');
  const told =
    failed[0] ?? pending.find(({ standing }) => standing.text.startsWith('waits')) ?? pending[0];
  if (told) return `${told.name} ${told.standing.text}.`;
  if (services.every(({ members }) => members.length === 0))
    return `${project.name} is not started.`;
  const running = withDisc(project, 'running').length;
  const done = services.filter(({ standing }) => standing.isDone).map(({ name }) => name);
  if (running === 0) return `Nothing of ${project.name} runs.`;
  if (running + done.length < services.length)
    return `${running} of ${services.length} services run.`;
  const all =
    running === 1 ? `${withDisc(project, 'running')[0]!.name} runs` : `All of ${project.name} runs`;
  const has = done.length === 1 ? 'has done its work' : 'have done their work';
  return done.length > 0 ? `${all}; ${joinNames(done)} ${has}.` : `${all}.`;
}
