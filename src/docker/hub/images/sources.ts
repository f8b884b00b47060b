/** The images that a pull may build from source code, and where well-known courses publish theirs. */
import { originalOf } from '../../../api/index.ts';
import { wordTable } from '../../../lib/base/index.ts';
import { familiesOf, offersIn } from './index.ts';

const HELSINKI = 'github.com/docker-hy/material-applications';
const DEEP_DIVE = 'github.com/nigelpoulton/ddd-book';

type Source = readonly [repository: string, folder: string, dockerfile?: string];

/** Each of these also has a placeholder, for when its repository isn't available. */
export const COURSE_SOURCES = wordTable<Record<string, Source>>({
  'devopsdockeruh/simple-web-service:latest': [HELSINKI, 'simple-web-service'],
  'devopsdockeruh/simple-web-service:alpine': [HELSINKI, 'simple-web-service', 'Dockerfile.alpine'],
  'devopsdockeruh/simple-web-service:ubuntu': [HELSINKI, 'simple-web-service', 'Dockerfile.ubuntu'],
  'devopsdockeruh/scaling-exercise-compute:latest': [HELSINKI, 'scaling-exercise/compute'],
  'jpetazzo/trainingwheels:latest': ['github.com/jpetazzo/trainingwheels', 'www'],
  'nigelpoulton/ddd-book:swarm-app': [DEEP_DIVE, 'swarm-app'],
  'nigelpoulton/ddd-book:web0.1': [DEEP_DIVE, 'web-app'],
  'nigelpoulton/ddd-book:web0.2': [DEEP_DIVE, 'web-app-0.2'],
});

/** Whether the Hub has working images in a repository, and not only placeholders. */
export function isSimulatedRepository(repository: string): boolean {
  const families = familiesOf(originalOf(repository));
  if (families.length === 0) return offersIn(repository).length > 0;
  return families.some(({ isPlaceholder }) => !isPlaceholder);
}
