/** Masking of the user's stack in a run that was opened from a finding. */
import { parseRun, serializeRun, type RunPart } from '../../../host/index.ts';
import { decodeUtf8, encodeUtf8 } from '../../../lib/base/index.ts';
import type { Masking } from '../../../model/stack/index.ts';
import { DEPLOYED_FILE } from '../../../model/stack/paths.ts';

type Run = RunPart['run'];

/** `contents` is the text of the stack's files, or undefined if the run has no user's stack. */
export async function maskInputs(
  run: Run,
  masking: Masking | 'nothing' = 'values',
): Promise<{ run: Run; contents?: string }> {
  const writes = run.inputs.flatMap(({ action }) =>
    action.kind === 'input' && action.input.kind === 'write-file' ? action.input : [],
  );
  // The stack's other files are written before it. Later writes to the same paths are the user's edits.
  const first = writes.slice(0, 1 + writes.findIndex(({ path }) => path === DEPLOYED_FILE));
  if (first.length === 0) return { run };
  const { maskDeployment } = await import('../../../model/stack/index.ts');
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
    run: masking === 'nothing' ? run : { ...run, inputs, marks: [] },
    contents: [...shown].join('\n'),
  };
}

/** `maskInputs` for a run's text. */
export async function maskRun(text: string, masking?: Masking): Promise<string> {
  const run = text.includes(JSON.stringify(DEPLOYED_FILE)) && parseRun(text);
  return run ? serializeRun((await maskInputs(run, masking)).run) : text;
}

/** A run as it may leave the page. */
export const masked = async <T extends { run: string }>(shared: T): Promise<T> => ({
  ...shared,
  run: await maskRun(shared.run),
});
