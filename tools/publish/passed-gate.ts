/**
 * The search for a run of the Pages workflow in which a commit's code passed the gate. It compares contents,
 * because a push's diff says nothing about whether the code before it was tested.
 */
import { OWN_FILES } from './own-files.ts';

/** Reads a path of GitHub's REST API. Throws if the request fails. */
export type Api = (path: string) => unknown;

interface Repository {
  readonly full_name: string;
  readonly default_branch: string;
  readonly parent?: Repository;
}

interface Run {
  readonly id: number;
  readonly event: string;
  readonly head_sha: string;
  readonly html_url: string;
}

/** The job that succeeds once the code has passed, even if a broken lab then fails the run. */
export const TESTED_JOB = 'tested';
/** Each run takes up to two of the workflow's 1,000 requests an hour. */
const RUNS_SEARCHED = 20;
/** Other events, such as a pull request, don't test the run's own commit. */
const EVENTS = ['push', 'workflow_dispatch'];

/** Returns the run's URL. A fork can also use a run of the repository that it was forked from. */
export function findPassedGate(api: Api, repository: string, commit: string): string | undefined {
  const code = codeOf(api, repository, commit);
  const own = api(`repos/${repository}`) as Repository;
  return passedIn(api, own, code) ?? (own.parent && passedIn(api, own.parent, code));
}

function passedIn(api: Api, { full_name: name, default_branch }: Repository, code: string) {
  const actions = `repos/${name}/actions`;
  const query = `branch=${encodeURIComponent(default_branch)}&per_page=${RUNS_SEARCHED}`;
  const runs = api(`${actions}/workflows/pages.yml/runs?${query}`) as { workflow_runs: Run[] };
  return runs.workflow_runs.find(({ id, event, head_sha }) => {
    if (!EVENTS.includes(event) || codeOf(api, name, head_sha) !== code) return false;
    const { jobs } = api(`${actions}/runs/${id}/jobs?filter=all&per_page=100`) as {
      jobs: { name: string; conclusion: string | null }[];
    };
    return jobs.some((job) => job.name === TESTED_JOB && job.conclusion === 'success');
  })?.html_url;
}

/** The hashes of everything at the top of a commit, except the site's own files. */
function codeOf(api: Api, repository: string, commit: string): string {
  const { tree } = api(`repos/${repository}/git/trees/${commit}`) as {
    tree: { path: string; mode: string; sha: string }[];
  };
  return tree
    .filter(({ path }) => !OWN_FILES.includes(path))
    .map(({ path, mode, sha }) => `${mode} ${sha} ${path}`)
    .join('\n');
}
