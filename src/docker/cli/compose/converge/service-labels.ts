/** The labels that Compose adds to a service's container. */
import type { Mapping, Project, ServiceConfig } from '../index.ts';
import type { ImageIds } from './images.ts';
import { LABEL } from './labels.ts';
import { imageOf } from './names.ts';
import type { Session } from './session.ts';

export function labelsFor(
  session: Session,
  project: Project,
  service: ServiceConfig,
  images: ImageIds,
): Mapping {
  const envFiles = session.root.list('env-file');
  const image = images[imageOf(service, project, session)];
  return {
    ...service.labels,
    [LABEL.project]: project.name,
    [LABEL.service]: service.name,
    [LABEL.version]: session.compose.version,
    [LABEL.workingDir]: project.workingDir,
    [LABEL.configFiles]: project.composeFiles.join(','),
    [LABEL.oneOff]: 'False',
    ...(envFiles.length > 0 ? { [LABEL.environmentFile]: envFiles.join(',') } : {}),
    ...(image === undefined ? {} : { [LABEL.image]: image }),
  };
}
