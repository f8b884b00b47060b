/** The lasting costs of a fix. They need no trial, so an untried fix names them too. */
import { t } from '../../i18n/index.ts';
import type { Fix, Price } from './chain.ts';

/** For a price that a fix's text doesn't show, as when its commands repeat all of a container's flags. */
export const priced = (fixes: readonly Fix[], type: Price['type'], name = ''): Fix[] =>
  fixes.map((fix) => ({ ...fix, prices: [...(fix.prices ?? []), { kind: 'price', type, name }] }));

/** Lines that cost something if an edit leaves more of them. The first group is the price's name. */
const LINES = [
  ['second-copy', /^\s*RUN\s+chown -R \S+ (.+)/],
  ['layer', /^\s*(?:RUN|COPY|ADD)\s/i],
  ['root-step', /^\s*USER\s+root\b/],
  ['unprotected', /\bprotected-mode no\b/],
] as const;

const UPDATES = [
  ['reservation', /^docker service update .*--reserve-(?:cpu|memory) 0 (\S+)$/],
  ['attempts', /^docker service update .*--restart-max-attempts 0 (\S+)$/],
  ['constraint', /^docker service update (?!.*--constraint-add).*--constraint-rm .* (\S+)$/],
] as const;

/** Adds the prices that a fix's edits and commands show, so that no rule can forget them. */
export function withPrices(fix: Fix): Fix {
  const before = fix.edits.flatMap((edit) => edit.before);
  const after = fix.edits.flatMap((edit) => edit.after);
  const commands = fix.commands.map(({ command }) => command);
  const found = (lines: readonly string[], pattern: RegExp) =>
    lines.filter((line) => pattern.test(line)).map((line) => pattern.exec(line)![1] ?? '');
  const shown = [
    ...LINES.flatMap(([type, line]) =>
      found(after, line)
        .slice(found(before, line).length)
        .map((name) => [type, name] as const),
    ),
    ...UPDATES.flatMap(([type, line]) =>
      found(commands, line).map((name) => [type, name] as const),
    ),
  ];
  return shown.reduce((all, [type, name]) => priced([all], type, name)[0]!, fix);
}

export const PRICE_WORDS: Readonly<Record<Price['type'], (name: string) => string>> = {
  layer: () => t`This adds a layer to the image.`,
  'second-copy': (path) => t`The image then stores the files in \`${path}\` twice.`,
  reservation: (name) =>
    t`Without its reservation, \`${name}\` may overcommit its node, and starve the other tasks there.`,
  constraint: (name) =>
    t`Without the constraint, \`${name}\` can run on nodes that it was meant to stay off.`,
  attempts: (name) => t`This removes the limit on restarts, so Swarm retries \`${name}\` forever.`,
  capability: (name) =>
    t`This grants the \`${name}\` capability to every root process in the container.`,
  'root-step': () => t`This runs the step as root.`,
  'image-user': () => t`The container then runs as the image's own user, which is often root.`,
  writable: (path) => t`The container can then change or delete the files at \`${path}\`.`,
  readable: (path) => t`Every user of the host can then read \`${path}\`.`,
  owner: (path) => t`This changes the owner of every file in \`${path}\` on the host.`,
  'manager-socket': () => t`With a manager's Docker socket, the task controls the whole swarm.`,
  unprotected: () => t`Anyone who can reach Redis can then use it without a password.`,
  undone: (stack) =>
    t`The next \`docker stack deploy\` of \`${stack}\` undoes this, unless you also change its stack file.`,
  undoes: (command) => t`Deploying the file also undoes \`${command}\`.`,
};
