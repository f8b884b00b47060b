/**
 * The comment with which a lesson's author could settle a verdict (docs/reference/lessons.md).
 * Untranslated: it is lesson syntax.
 */
import { authorsObjects, blanksIn } from '../import/lesson/templates.ts';
import type { Played } from './reader.ts';

export function commentFor(played: Played): string | undefined {
  const words = played.command.source && wordsFor(played);
  return words && `<!-- drydock: ${words} -->`;
}

function wordsFor({ command, end, verdict }: Played): string | undefined {
  if (verdict.kind === 'earlier') return verdict.command ? undefined : 'on host';
  if (verdict.reason?.kind === 'guessed') return 'in container';
  if (verdict.kind === 'works') return undefined;
  if (verdict.kind === 'beyond') return 'skip';
  if (!command.isTemplate) return end === 'failed' ? 'fails' : undefined;
  const blanks = new Set([...blanksIn(command.text), ...authorsObjects(command.text)]);
  return [...blanks].map((blank) => `use ${blank}=VALUE`).join(', ') || 'skip';
}
