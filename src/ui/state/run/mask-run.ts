/** Masking of the user's stack in a run that was opened from a finding. */
import { parseRun, serializeRun } from '../../../host';
import { decodeUtf8, encodeUtf8 } from '../../../lib/base';
import type { Masking } from '../../../model/stack';
import { DEPLOYED_FILE } from '../../../model/stack/paths';

/** `contents` is the text of the stack's files, or undefined if the run has no user's stack. */
export async function maskRun(
  text: string,
  masking: Masking | 'nothing' = 'values',
): Promise<{ run: string; contents?: string }> {
  const run = text.includes(JSON.stringify(DEPLOYED_FILE)) && parseRun(text);
  if (!run) return { run: text };
  const { maskDeployment } = await import('../../../model/stack');
  const writes = run.inputs.flatMap(({ action }) =>
    action.kind === 'input' && action.input.kind === 'write-file' ? action.input : [],
  );
  // The stack's other files are written before it. Later writes to the same paths are the user's edits.
  const first = writes.slice(0, 1 + writes.findIndex(({ path }) => path === DEPLOYED_FILE));
  const files = Object.fromEntries(first.map(({ path, data }) => [path, decodeUtf8(data)]));
  const mask = (given: typeof files) =>
    masking === 'nothing' ? given : maskDeployment(given, masking);
  const deployed = mask(files);
  const shown = new Set<string>();
  const inputs = run.inputs.map((logged) => {
    const { action } = logged;
    if (action.kind !== 'input' || action.input.kind !== 'write-file') return logged;
    const { path, data } = action.input;
    if (!Object.hasOwn(files, path)) return logged;
    const written = decodeUtf8(data);
    const all = written === files[path] ? deployed : mask({ ...files, [path]: written });
    shown.add(`# ${path}\n${all[path]}`);
    const input = { ...action.input, data: encodeUtf8(all[path]!) };
    return { ...logged, action: { ...action, input } };
  });
  // The checksums would differ wherever a command printed a value.
  return {
    run: masking === 'nothing' ? text : serializeRun({ ...run, inputs, marks: [] }),
    contents: [...shown].join('\n'),
  };
}

/** A run as it may leave the page. */
export const masked = async <T extends { run: string }>(shared: T): Promise<T> => ({
  ...shared,
  run: (await maskRun(shared.run)).run,
});
