/** Tips about mixing up the host's side and the container's: in a redirection, a mount or a published port. */
import { lessonWords } from '../commands/lesson-words.ts';
import { allows } from '../progress/help.ts';
import type { Lesson, Rule } from './rule.ts';

/** The host's shell took a redirection that the step gives to a shell in the container. */
export const onHostRedirect: Rule = ({ node, text }, { lesson }) => {
  const isOnHost = (line: string) => /\bexec .*>/.test(line.replace(/'[^']*'|"[^"]*"/g, ''));
  const path = /> *([\w./-]+)$/.exec(text)?.[1];
  const isInContainer = (line: string) =>
    line.includes(`> ${path}`) && /\bexec /.test(line) && !isOnHost(line);
  if (!path || !isOnHost(text) || !lesson?.solution.some(isInContainer)) return undefined;
  return { tip: { kind: 'host-redirect', node }, needsFix: true };
};

/** A node's containers, while the step has an unmet goal that the adviser may explain. */
function suspectsOn(node: string, lesson: Lesson | undefined) {
  if (!lesson || !allows('diagnosis', lesson.situation)) return [];
  const { view, progress } = lesson.situation;
  return progress.results.every(({ done }) => done) ? [] : (view.screens[node]?.containers ?? []);
}

/** A container has a host's directory where the step mounts a volume of that name, or the other way around. */
export const onOtherMount: Rule = ({ node }, { lesson }) => {
  const asked = lesson?.solution.flatMap(lessonWords) ?? [];
  const mounts = suspectsOn(node, lesson).flatMap(({ Mounts }) => Mounts);
  for (const { Type, Name = '', Source, Destination } of mounts) {
    const name = Source.split('/').at(-1)!;
    if (Type === 'bind' && asked.includes(`${name}:${Destination}`))
      return { tip: { kind: 'bind-for-volume', word: Source, meant: name }, needsFix: true };
    if (Type === 'volume' && asked.some((word) => word.endsWith(`/${Name}:${Destination}`)))
      return { tip: { kind: 'volume-for-bind', name: Name }, needsFix: true };
  }
  return undefined;
};

/** A new container publishes the step's host port, but not from the port that the step uses for its image. */
export const onOtherTarget: Rule = ({ node, facts }, { lesson }) => {
  const repositoryOf = (image: string) => image.replace(/:[^/]*$/, '');
  for (const { Id, Names, Image, Ports } of suspectsOn(node, lesson)) {
    if (!facts?.writes.some(({ name }) => name === Id)) continue;
    const asked = lesson!.solution
      .map(lessonWords)
      .filter((words) => words.map(repositoryOf).includes(repositoryOf(Image)))
      .flat();
    for (const { PublicPort, PrivatePort: port } of Ports) {
      const exposed = Number(
        asked.find((word) => word.startsWith(`${PublicPort}:`))?.split(':')[1],
      );
      if (exposed && exposed !== port)
        return {
          tip: { kind: 'other-target', name: Names[0]!.slice(1), port, exposed },
          needsFix: true,
        };
    }
  }
  return undefined;
};
