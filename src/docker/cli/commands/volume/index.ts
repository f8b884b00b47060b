/** `docker volume`. */
import type { Group } from '../../command.ts';
import { volumeCreate } from './create.ts';
import { volumeInspect } from './inspect.ts';
import { volumeLs } from './ls.ts';
import { volumePrune } from './prune.ts';
import { volumeRm } from './rm.ts';
import { volumeUpdate } from './update.ts';

export const volumeGroup: Group = {
  kind: 'group',
  name: 'volume',
  summary: 'Manage volumes',
  commands: [volumeCreate, volumeInspect, volumeLs, volumePrune, volumeRm, volumeUpdate],
};
