/** The docker commands that act on a container. */

export interface ContainerCommand {
  readonly label: string;
  readonly text: string;
}

export function containerCommands(
  reference: string,
  state: 'running' | 'paused' | 'stopped',
): ContainerCommand[] {
  const verbs = {
    running: { Stop: 'stop', Kill: 'kill', Remove: 'rm -f' },
    paused: { Unpause: 'unpause', Remove: 'rm -f' },
    stopped: { Start: 'start', Remove: 'rm' },
  }[state];
  return Object.entries(verbs).map(([label, verb]) => ({
    label,
    text: `docker ${verb} ${reference}`,
  }));
}
