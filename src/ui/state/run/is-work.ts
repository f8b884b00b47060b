/** Tells the user's inputs apart from those that the page makes by itself. */
import type { RunPart } from '../../../host/index.ts';

type Input = RunPart['run']['inputs'][number];

/** Whether an input came from the user, as opposed to a terminal opening or answering a query. */
export function isWork({ action }: Pick<Input, 'action'>): boolean {
  if (action.kind !== 'input') return true;
  const { input } = action;
  if (input.kind === 'terminal-data') return !input.data.startsWith('\x1b[');
  return (
    input.kind === 'write-file' || (input.kind === 'api-request' && input.request.method !== 'GET')
  );
}
