/** `docker secret`. */
import type { Secret } from '../../../../api/index.ts';
import type { Group } from '../../command.ts';
import { lowerTime } from '../node/format.ts';
import { labelLines, payloadInspect, payloadLs, payloadRm, type PayloadKind } from '../payloads.ts';
import { secretCreate } from './create.ts';

function pretty({ ID, Spec, CreatedAt, UpdatedAt }: Secret): string {
  const lines = [
    `ID:              ${ID}`,
    `Name:              ${Spec.Name}`,
    ...labelLines(Spec),
    `Driver:            ${Spec.Driver?.Name ?? ''}`,
    `Created at:        ${lowerTime(CreatedAt)}`,
    `Updated at:        ${lowerTime(UpdatedAt)}`,
  ];
  return `${lines.join('\n')}\n`;
}

const kind: PayloadKind<Secret> = {
  noun: 'secret',
  columns: { Driver: ['DRIVER', ({ item }) => item.Spec.Driver?.Name ?? ''] },
  pretty,
};

export const secretGroup: Group = {
  kind: 'group',
  name: 'secret',
  summary: 'Manage Docker secrets',
  commands: [secretCreate, payloadInspect(kind), payloadLs(kind), payloadRm(kind)],
};
