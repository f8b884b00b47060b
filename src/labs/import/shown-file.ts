/** Lessons show a file's text and ask to create it: by their words one knows its name. */
import { withoutTags } from './lab-text';

const ASKS =
  /\b(creat|defin|cop(y|ies)|typ(e|ing)|past|sav|writ|put|add|edit|chang|updat|replac|modif|content)/i;
const NAMES =
  /(?<![\w/.:-])\/?(?:[\w-]+\/)*(?:[\w.-]*Dockerfile(?:[.-]\w[\w.-]*)?|Makefile|Caddyfile|\.dockerignore|\.env|[\w-]+(?:\.[\w-]+)*\.(?:ya?ml|json|js|ts|py|go|rb|php|html|css|sh|txt|conf|cfg|ini|toml|sql|xml|env))(?![\w/])/g;
/** What a terminal showed is no file. */
const SHOWN =
  /^\s*(\$ |# |> |CONTAINER ID|REPOSITORY|NETWORK ID|NAME |ID {2,}|Status: |Unable to find|PING |total \d)/;
const DOCKERFILE = /^\s*((#|ARG ).*\n\s*)*FROM \S+/i;

const ASKED_MAX = 2000;
const COMPOSE = /^services:/m;

/**
 * `before` is the prose above the block. Undefined where the block is only to be read. `isToCopy`: a mark asks for
 * it, in whatever language the words are.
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

/** The name that a text has by its kind alone. It is a whole file then, and no piece of one. */
export const usualName = (text: string): string | undefined =>
  DOCKERFILE.test(text) ? 'Dockerfile' : COMPOSE.test(text) ? 'docker-compose.yml' : undefined;
