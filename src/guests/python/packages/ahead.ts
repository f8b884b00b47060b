/** What is known of packages before Python is loaded. It must not import their files, which are large. */
import { wordTable } from '../../../lib/base/index.ts';
import OWN from './own.json' with { type: 'json' };

export const canonical = (name: string): string => name.toLowerCase().replace(/[-_.]+/g, '-');

/** Programs of packages. */
const PROGRAMS: Readonly<Record<string, string>> = wordTable({
  ansible: 'ansible ansible-playbook',
  awscli: 'aws',
  django: 'django-admin',
  jupyter: 'jupyter',
  notebook: 'jupyter',
  httpie: 'http',
});
const SAME = new Set(
  (
    'alembic black coverage daphne flake8 hypercorn ipython isort jupyterlab mkdocs mypy pip-tools pipenv ' +
    'poetry pre-commit pylint ruff scrapy streamlit tox twine uv uvicorn virtualenv waitress yamllint'
  ).split(' '),
);

export const programsByName = (key: string): string[] =>
  (PROGRAMS[key] ?? (SAME.has(key) ? key : '')).split(' ').filter(Boolean);

/** Programs of the packages that run; `npm run gen -- pip-names` writes the list. */
const RUNS: Readonly<Record<string, readonly string[]>> = wordTable(OWN);

/** Whether pip would install it by its name only, and the programs that it brings. */
export function pythonPackageAhead(name: string) {
  const own = RUNS[canonical(name)];
  return { isByName: own === undefined, programs: own ?? programsByName(canonical(name)) };
}
