/** `docker context`. */
import type { Group } from '../../command';
import { contextCreate } from './create';
import { contextExport, contextImport } from './archive';
import { contextInspect } from './inspect';
import { contextLs } from './ls';
import { contextRm } from './rm';
import { contextShow } from './show';
import { contextUpdate } from './update';
import { contextUse } from './use';

export const contextGroup: Group = {
  kind: 'group',
  name: 'context',
  summary: 'Manage contexts',
  commands: [
    contextCreate,
    contextExport,
    contextImport,
    contextInspect,
    contextLs,
    contextRm,
    contextShow,
    contextUpdate,
    contextUse,
  ],
};
