/** What a lab's Dockerfiles and Compose files ask for. */
import { parseAllDocuments, visit } from 'yaml';
import { parseDockerfile, type Line } from '../../docker/engine/build/dockerfile/dockerfile.ts';
import { plannedCalls, type PlannedCall } from '../commands/planned-calls.ts';

/** A here-document has no path. */
export interface Source {
  readonly path?: string;
  readonly text: string;
}

export interface Stage {
  /** Undefined if the stage builds on an earlier one, or the text is only part of a Dockerfile. */
  readonly image?: string | undefined;
  readonly calls: PlannedCall[];
  /** The arguments of its ADD instructions. */
  readonly added: string[];
}

function instructionsOf({ path, text }: Source): readonly Line[] {
  if (path !== undefined && !/Dockerfile|Containerfile/i.test(path)) return [];
  try {
    const { lines } = parseDockerfile(text);
    if (path !== undefined) return lines;
    // Python's imports also start with `from`.
    return lines.filter(({ original, command }) => original.startsWith(command.toUpperCase()));
  } catch {
    // Text that Docker can't read builds nothing.
    return [];
  }
}

export function stagesOf(source: Source): Stage[] {
  const stages: Stage[] = [{ calls: [], added: [] }];
  const names = new Set<string | undefined>();
  for (const { command, args, json, heredocs = [] } of instructionsOf(source)) {
    const stage = stages.at(-1)!;
    if (command === 'from') {
      const [image, , name] = args;
      stages.push({ image: names.has(image) ? undefined : image, calls: [], added: [] });
      names.add(name);
    } else if (command === 'add') stage.added.push(...args);
    else if (['run', 'cmd', 'entrypoint'].includes(command)) {
      const scripts = [...args, ...heredocs.map(({ content }) => content)];
      stage.calls.push(...(json ? [{ words: args }] : scripts.flatMap(plannedCalls)));
    }
  }
  return stages;
}

/** The images that services pull. With a `build` key, `image` names the result of the build instead. */
export function serviceImagesOf({ path = '.yml', text }: Source): string[] {
  if (!/\.ya?ml$/i.test(path)) return [];
  const images: string[] = [];
  for (const document of parseAllDocuments(text, { uniqueKeys: false, prettyErrors: false })) {
    visit(document, {
      Map(_key, service) {
        const image = service.get('image');
        if (typeof image === 'string' && !service.has('build')) images.push(image);
      },
    });
  }
  return images;
}
