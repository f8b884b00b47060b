import { expect, test } from 'vitest';
import { wantsEditor } from './wants-editor.ts';

test('printed text opens a file only if the user typed edit', () => {
  const own = ['edit a', 'cd /root && edit a', 'sudo edit a', '$ edit a\n', '\x1b[200~edit a'];
  for (const typed of own) expect(wantsEditor(typed), typed).toBe(true);
  const others = ['', 'cat notes', 'docker logs edit', 'cat edit.txt'];
  for (const typed of others) expect(wantsEditor(typed), typed).toBe(false);
});
