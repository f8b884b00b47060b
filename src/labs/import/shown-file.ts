/** Lessons show a file's text and ask to create it: by their words one knows its name. */
import { withoutTags } from './lab-text';

const ASKS =
  /\b(creat|cop(y|ies)|typ(e|ing)|past|sav|writ|put|add|edit|chang|updat|replac|modif|content)/i;
const NAMES =
  /(?<![\w/.:-])\/?(?:[\w-]+\/)*(?:[\w.-]*Dockerfile(?:[.-]\w[\w.-]*)?|Makefile|Caddyfile|\.dockerignore|\.env|[\w-]+(?:\.[\w-]+)*\.(?:ya?ml|json|js|ts|py|go|rb|php|html|css|sh|txt|conf|cfg|ini|toml|sql|xml|env))(?![\w/])/g;
/** What a terminal showed is no file. */
const SHOWN =
  /^\s*(\$ |# |> |CONTAINER ID|REPOSITORY|NETWORK ID|NAME |ID {2,}|Status: |Unable to find|PING |total \d)/;
const DOCKERFILE = /^\s*((#|ARG ).*\n\s*)*FROM \S+/i;

/** `before` is the prose above the block. Undefined where the block is only to be read. */
export function fileAskedFor(before: string, text: string): string | undefined {
  if ((SHOWN.test(text) && !DOCKERFILE.test(text)) || text.trim() === '') return undefined;
  const asked =
    withoutTags(before)
      .trimEnd()
      .split(/\n\s*\n/)
      .at(-1) ?? '';
  if (!ASKS.test(asked)) return undefined;
  const names = asked.match(NAMES) ?? [];
  const fits = (name: string) => /Dockerfile/i.test(name) === DOCKERFILE.test(text);
  return names.findLast(fits);
}
