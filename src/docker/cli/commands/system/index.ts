/** `docker system`. */
import type { Group } from '../../command.ts';
import { systemDf } from './df.ts';
import { systemDialStdio } from './dial-stdio.ts';
import { systemEvents } from './events.ts';
import { systemInfo } from './info.ts';
import { systemPrune } from './prune.ts';

export const systemGroup: Group = {
  kind: 'group',
  name: 'system',
  summary: 'Manage Docker',
  commands: [systemDf, systemDialStdio, systemEvents, systemInfo, systemPrune],
};
