/** Masking of the user's stack in a run that was opened from a finding. */
import { parseRun, serializeRun } from '../../../host';
import { decodeUtf8, encodeUtf8 } from '../../../lib/base';
import { DEPLOYED_FILE } from '../../../model/stack/paths';

/** `contents` is the text of the run's files, or undefined if the run has no user's stack. */
export async function maskRun(
  text: string,
  isMasked: boolean,
): Promise<{ run: string; contents?: string }> {
  const run = text.includes(JSON.stringify(DEPLOYED_FILE)) && parseRun(text);
  if (!run) return { run: text };
  const { maskDeployedFile } = await import('../../../model/stack');
  const files = new Set<string>();
  const inputs = run.inputs.map((logged) => {
    const { action } = logged;
    if (action.kind !== 'input' || action.input.kind !== 'write-file') return logged;
    const { path, data: original } = action.input;
    const data =
      isMasked && path === DEPLOYED_FILE
        ? encodeUtf8(maskDeployedFile(decodeUtf8(original)))
        : original;
    files.add(`# ${path}\n${decodeUtf8(data)}`);
    return { ...logged, action: { ...action, input: { ...action.input, data } } };
  });
  // The checksums would differ wherever a command printed a value.
  return {
    run: isMasked ? serializeRun({ ...run, inputs, marks: [] }) : text,
    contents: [...files].join('\n'),
  };
}
