/** Image tags that the registry lacks. The runs can't show them, because there every image exists. */
import type { Sandbox } from '../../host/index.ts';
import { singleQuote } from '../../lib/base/index.ts';
import type { StackPlan } from '../stack/plan.ts';

const ASK = "curl -so /dev/null -w '%{http_code} ' --unix-socket /var/run/docker.sock";

/** Asks the cluster as it was before the deploy. A repository that Drydock lacks answers 403 instead of 404. */
export async function missingTags(sandbox: Sandbox, { tagChecks }: StackPlan) {
  if (tagChecks.length === 0) return [];
  const command = tagChecks
    .map(({ image }) => `${ASK} ${singleQuote(`localhost/distribution/${image}/json`)}`)
    .join('; ');
  const { stdout } = await sandbox.step({ restore: 0, commands: [{ node: 'node1', command }] });
  const statuses = stdout.split(' ');
  return tagChecks.filter((_, i) => statuses[i] === '404');
}
