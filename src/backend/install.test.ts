import { expect, it } from 'vitest';
import { packageCommands } from './install.ts';

it('keeps only the services of newly installed packages from starting', () => {
  expect(packageCommands(['curl', 'docker-registry']).map((words) => words.join(' '))).toEqual([
    'apt-get update',
    'systemctl mask --quiet docker-registry.service',
    'apt-get install --yes --no-install-recommends curl docker-registry',
  ]);
  expect(packageCommands([])).toEqual([]);
});
