/**
 * Detection of files that a lesson shows and asks the reader to create. The file name is inferred from the
 * prose.
 * Untranslated: its messages are for lab authors.
 */
import { withoutTags } from './lab-text.ts';

const ASKS =
  /\b(creat|defin|cop(y|ies)|typ(e|ing)|past|sav|writ|put|add|edit|chang|updat|replac|modif|content)/i;
export const NAMES =
  /(?<![\w/.:-])\/?(?:[\w-]+\/)*(?:[\w.-]*Dockerfile(?:[.-]\w[\w.-]*)?|Makefile|Caddyfile|\.dockerignore|\.env|[\w-]+(?:\.[\w-]+)*\.(?:ya?ml|json|js|ts|py|go|rb|php|html|css|sh|txt|conf|cfg|ini|toml|sql|xml|env))(?![\w/])/g;
/** Matches code blocks that show terminal output, which must not be imported as files. */
const SHOWN =
  /^\s*(\$ |# |> |CONTAINER ID|REPOSITORY|NETWORK ID|NAME |ID {2,}|Status: |Unable to find|PING |total \d)/;
const DOCKERFILE = /^\s*((#|ARG ).*\n\s*)*FROM \S+/i;

const ASKED_MAX = 2000;
const COMPOSE = /^services:/m;

/**
 * Returns the name of the file that a code block shows, or undefined if the block is display-only. `before`
 * is the prose above the block. `isToCopy` means that a marker asks for the block to be copied, whatever
 * language the prose is in.
 */
export function fileAskedFor(before: string, text: string, isToCopy = false): string | undefined {
  if (isOnlyShown(text)) return undefined;
  const asked =
    withoutTags(before.slice(-ASKED_MAX))
      .trimEnd()
      .split(/\n\s*\n/)
      .at(-1) ?? '';
  if (!isToCopy && !ASKS.test(asked)) return undefined;
  return (asked.match(NAMES) ?? []).findLast((name) => suits(name, text));
}

const isOnlyShown = (text: string): boolean =>
  (SHOWN.test(text) && !DOCKERFILE.test(text)) || text.trim() === '';

export const suits = (name: string, text: string): boolean =>
  /Dockerfile/i.test(name) === DOCKERFILE.test(text);

/** Returns the conventional file name if the text looks like a whole Dockerfile or Compose file. */
export const conventionalName = (text: string): string | undefined =>
  DOCKERFILE.test(text) ? 'Dockerfile' : COMPOSE.test(text) ? 'docker-compose.yml' : undefined;
