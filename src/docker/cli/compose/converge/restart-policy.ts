/** A container's restart policy, from `restart` or from `deploy.restart_policy`. */
import { wordTable } from '../../../../lib/base/index.ts';
import type { ServiceConfig } from '../index.ts';

const POLICIES: Readonly<Record<string, string>> = wordTable({ none: 'no', any: 'always' });

export function restartPolicy({ restart = '', deploy }: ServiceConfig) {
  const own = deploy?.restart_policy;
  const [condition = '', attempts = '0'] = own
    ? [own.condition ?? '', String(own.max_attempts ?? 0)]
    : restart.split(':');
  return { Name: POLICIES[condition] ?? condition, MaximumRetryCount: Number(attempts) || 0 };
}
