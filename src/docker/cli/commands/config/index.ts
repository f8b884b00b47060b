/** `docker config`. */
import type { Config } from '../../../../api/index.ts';
import { NO_BYTES, decodeUtf8, fromBase64 } from '../../../../lib/base/index.ts';
import type { Group } from '../../command.ts';
import { lowerTime } from '../node/format.ts';
import { labelLines, payloadInspect, payloadLs, payloadRm, type PayloadKind } from '../payloads.ts';
import { configCreate } from './create.ts';

function pretty({ ID, Spec, CreatedAt, UpdatedAt }: Config): string {
  const lines = [
    `ID:\t\t\t${ID}`,
    `Name:\t\t\t${Spec.Name}`,
    ...labelLines(Spec),
    `Created at:            \t${lowerTime(CreatedAt)}`,
    `Updated at:            \t${lowerTime(UpdatedAt)}`,
    'Data:',
    decodeUtf8(fromBase64(Spec.Data ?? '') ?? NO_BYTES),
  ];
  return `${lines.join('\n')}\n`;
}

const kind: PayloadKind<Config> = { noun: 'config', columns: {}, pretty };

export const configGroup: Group = {
  kind: 'group',
  name: 'config',
  summary: 'Manage Docker configs',
  commands: [configCreate, payloadInspect(kind), payloadLs(kind), payloadRm(kind)],
};
