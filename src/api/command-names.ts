/** The full names of `docker` subcommands, as command traces have them. */
import { wordTable } from '../lib/base/index.ts';

/** The top-level shortcuts that aren't `docker container` subcommands of the same name. */
const SHORTCUTS: Readonly<Record<string, string>> = wordTable({
  ps: 'container ls',
  images: 'image ls',
  rmi: 'image rm',
  events: 'system events',
  info: 'system info',
});
const OF_IMAGES = /^(build|history|import|load|pull|push|save|tag)$/;
const OF_CONTAINERS =
  /^(attach|commit|cp|create|diff|exec|export|kill|logs|pause|port|rename|restart|rm|run|start|stats|stop|top|unpause|update|wait)$/;

/** "container run" for the path "docker run". The command tree isn't used, because it loads late. */
export function fullCommandName(path: string): string {
  const name = path.slice('docker '.length);
  if (OF_CONTAINERS.test(name)) return `container ${name}`;
  return OF_IMAGES.test(name) ? `image ${name}` : (SHORTCUTS[name] ?? name);
}
