/** `docker service`. */
import type { Group } from '../../command.ts';
import { serviceCreate } from './create.ts';
import { serviceInspect } from './inspect.ts';
import { serviceLogs } from './logs.ts';
import { serviceLs } from './ls.ts';
import { servicePs } from './ps.ts';
import { serviceRm } from './rm.ts';
import { serviceRollback } from './rollback.ts';
import { serviceScale } from './scale.ts';
import { serviceUpdate } from './update.ts';

export const serviceGroup: Group = {
  kind: 'group',
  name: 'service',
  summary: 'Manage services',
  commands: [
    serviceCreate,
    serviceInspect,
    serviceLogs,
    serviceLs,
    servicePs,
    serviceRm,
    serviceRollback,
    serviceScale,
    serviceUpdate,
  ],
};
