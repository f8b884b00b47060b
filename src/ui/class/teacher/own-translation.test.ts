import { strToU8, zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { pickOwn } from './make-assignment.ts';

const LAB = '# Web\n\n## Start\n\nRun `web`.\n\n```check\ncontainer web is running on node1\n```\n';

function pick(translation: string) {
  const po = `msgid "Run \`web\`."\nmsgstr "${translation}"\n`;
  const zip = zipSync({ 'web/lab.md': strToU8(LAB), 'web/es.po': strToU8(po) });
  return pickOwn(new File([zip as BlobPart], 'web.zip'));
}

test('a teacher who assigns a wrong translation is told its line', async () => {
  await expect(pick('Ejecuta `web`.')).resolves.toHaveLength(1);
  await expect(pick('Ejecuta `red`.')).rejects.toThrow('es.po, line 2: The translation changes');
});
