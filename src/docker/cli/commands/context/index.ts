/** `docker context`. */
import type { Group } from '../../command.ts';
import { contextCreate } from './create.ts';
import { contextExport, contextImport } from './archive.ts';
import { contextInspect } from './inspect.ts';
import { contextLs } from './ls.ts';
import { contextRm } from './rm.ts';
import { contextShow } from './show.ts';
import { contextUpdate } from './update.ts';
import { contextUse } from './use.ts';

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
