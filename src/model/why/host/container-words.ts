/** The text of facts about containers and their processes. */
import { t } from '../../../i18n/index.ts';
import type { Values } from './values.ts';

type Death = Values<'name' | 'program' | 'status' | 'signal'>;

const deathText = ({ name, program, status, signal }: Death) =>
  signal
    ? t`A \`${program}\` process in \`${name}\` died of SIG${signal}.`
    : t`A \`${program}\` process in \`${name}\` exited with status ${status}.`;

export const CONTAINER_WORDS = {
  exited: ({ name, status }: Values<'name' | 'status'>) =>
    t`\`${name}\` exited with status ${status}.`,
  'restart-loop': ({ name, status }: Values<'name' | 'status'>) =>
    t`\`${name}\` exits with status ${status}, and its restart policy keeps starting it again.`,
  'start-failed': ({ name }: Values<'name'>) => t`\`${name}\` was created, but failed to start.`,
  'never-started': ({ name }: Values<'name'>) =>
    t`\`${name}\` was created, but hasn't been started.`,
  'container-paused': ({ name }: Values<'name'>) =>
    t`\`${name}\` is paused, so its processes are frozen until \`docker unpause\`.`,
  'container-deleted': ({ name }: Values<'name'>) => t`\`${name}\` was removed.`,
  'stopped-on-request': ({ name }: Values<'name'>) =>
    t`Docker was asked to stop or kill \`${name}\`.`,
  'stopped-by-command': ({ command }: Values<'command'>) => t`\`${command}\` stopped it.`,
  'stopped-with-daemon': ({ policy, name }: Values<'policy' | 'name'>) =>
    t`The Docker daemon stopped, and took its containers with it. The restart policy \`${policy}\` doesn't start \`${name}\` again.`,
  'stopped-with-host': ({ node, name, policy }: Values<'node' | 'name' | 'policy'>) =>
    t`\`${node}\` went down while \`${name}\` was running. The restart policy \`${policy}\` doesn't start it again.`,
  'engine-error': ({ message }: Values<'message'>) => t`Docker reported: \`${message}\``,
  'main-finished': ({ command }: Values<'command'>) =>
    t`Its main process, \`${command}\`, finished. A container runs only as long as its main process.`,
  daemonized: ({ program }: Values<'program'>) =>
    t`Its main process left \`${program}\` running in the background, and exited. A container stops with its main process, so the server must stay in the foreground.`,
  'no-stdin': ({ program }: Values<'program'>) =>
    t`Its main process, \`${program}\`, reads commands from stdin. Without \`-it\` (in Compose, \`stdin_open\` and \`tty\`), there is no input, so it exits at once.`,
  'command-replaced': ({ command }: Values<'command'>) =>
    t`The container's command replaces the image's CMD, so \`${command}\` never ran.`,
  'last-cmd-wins': () => t`The Dockerfile has more than one CMD, and only the last one runs.`,
  'shell-takes-one-word': ({ script }: Values<'script'>) =>
    t`\`sh -c\` runs only its next argument, \`${script}\`. Put the whole command in one pair of quotes.`,
  'memory-limit': ({ mebibytes }: Values<'mebibytes'>) =>
    t`The kernel's OOM killer killed it for exceeding the container's memory limit of ${mebibytes} MiB.`,
  'process-died': deathText,
  'process-replaced': (death: Death) =>
    `${deathText(death)} ${t`A new one took its place, and the container kept running.`}`,
  'worker-timeout': ({ seconds }: Values<'seconds'>) =>
    t`gunicorn ended the worker, which had been busy for longer than its \`--timeout\` of ${seconds} s.`,
  'chaos-killed': ({ name }: Values<'name'>) =>
    t`\`chaos kill\` sent SIGKILL to \`${name}\`, to simulate a crash.`,
  'host-memory': ({ node }: Values<'node'>) =>
    t`The kernel's OOM killer killed it when \`${node}\` ran out of memory.`,
  'slow-stop': ({ name, seconds, signal }: Values<'name' | 'seconds' | 'signal'>) =>
    t`\`${name}\` was still running ${seconds} seconds after SIG${signal}, so Docker killed it (status 137).`,
  'shell-is-pid-1': ({ signal, program }: Values<'signal' | 'program'>) =>
    t`PID 1 is a shell, which doesn't pass SIG${signal} on to \`${program}\`. Use the exec form of CMD, or start the program with \`exec\`.`,
  'no-signal-handler': ({ program, signal }: Values<'program' | 'signal'>) =>
    t`\`${program}\` is PID 1 and has no handler for SIG${signal}. Linux doesn't apply a signal's default action to PID 1.`,
  'interactive-pid-1': ({ program }: Values<'program'>) =>
    t`PID 1 is \`${program}\`, an interactive shell, which ignores SIGTERM.`,
  'handler-too-slow': ({ program, signal }: Values<'program' | 'signal'>) =>
    t`\`${program}\` catches or ignores SIG${signal}, and didn't exit within the grace period.`,
  'trap-waits': ({ program, signal, command }: Values<'program' | 'signal' | 'command'>) =>
    t`\`${program}\` runs its trap for SIG${signal} only after the foreground command, \`${command}\`, has ended. Run that in the background, followed by \`wait\`.`,
  unhealthy: ({ name, command }: Values<'name' | 'command'>) =>
    t`\`${name}\` is unhealthy: its health check, \`${command}\`, keeps failing.`,
  'probe-failing': ({ name, command }: Values<'name' | 'command'>) =>
    t`The health check of \`${name}\`, \`${command}\`, failed.`,
  'probe-timeout': ({ seconds }: Values<'seconds'>) =>
    t`The check took longer than its timeout of ${seconds} s.`,
  'workers-busy': ({ name, workers }: Values<'name' | 'workers'>) =>
    workers === 1
      ? t`The only worker of \`${name}\` was busy with a request, so the check had to wait.`
      : t`All ${workers} workers of \`${name}\` were busy with requests, so the check had to wait.`,
  'probe-output': ({ output }: Values<'output'>) => t`The last check printed: \`${output}\``,
  'probe-split': ({ script }: Values<'script'>) =>
    t`The shell runs only \`${script}\`, without the items after it. Write the whole command as one string, or use \`CMD\` with the program as the first item.`,
  'probe-too-early': ({ name }: Values<'name'>) =>
    t`\`${name}\` failed its health check while it was starting, and is healthy now. The check needs a longer \`start_period\`, or more retries.`,
  'process-status': ({ command, status }: Values<'command' | 'status'>) =>
    t`\`${command}\` exited with status ${status}.`,
  'process-output': ({ command, status, output }: Values<'command' | 'status' | 'output'>) =>
    t`\`${command}\` exited with status ${status}, and printed: \`${output}\``,
  'script-exit': ({ command, line }: Values<'command' | 'line'>) =>
    t`The script sets that status itself, with \`${command}\` on line ${line}.`,
  'script-syntax': ({ script, line }: Values<'script' | 'line'>) =>
    t`\`${script}\` has a syntax error on line ${line}.`,
  'needs-bash': ({ script }: Values<'script'>) =>
    t`\`${script}\` is written for Bash, but was run with \`sh\`.`,
  uncaught: ({ error }: Values<'error'>) => t`The program raised \`${error}\`.`,
  'not-installed': ({ program }: Values<'program'>) =>
    t`The image has no program named \`${program}\` in its PATH.`,
  'no-bash': () => t`The image doesn't include Bash. It has \`sh\`.`,
  'not-on-host': ({ node, program }: Values<'node' | 'program'>) =>
    t`\`${node}\` has no program named \`${program}\` in its PATH.`,
  'not-in-path': ({ program, path }: Values<'program' | 'path'>) =>
    t`\`${program}\` is at \`${path}\`, but that directory isn't in PATH. Give the program's path.`,
  'one-word-command': ({ program }: Values<'program'>) =>
    t`Docker looked for one program named \`${program}\`, spaces included. Without a shell, each argument must be a separate word or list item.`,
  'list-of-commands': () =>
    t`The list has several commands, but a container runs only one, and passes it the other items as arguments. Join the commands with \`&&\` in \`sh -c\`.`,
  'invalid-json-form': () =>
    t`The command isn't a valid JSON array, which needs double quotes and commas. Docker passed it to a shell as text.`,
  'needs-shell': ({ word }: Values<'word'>) =>
    t`\`${word}\` needs a shell to interpret it, but this command runs without one. Use \`sh -c\`, or the shell form.`,
  'bash-builtin': ({ program }: Values<'program'>) =>
    t`\`${program}\` is built into Bash, but this command ran in \`sh\`.`,
  'flag-after-image': ({ flag }: Values<'flag'>) =>
    t`\`${flag}\` comes after the image name, so Docker passed it to the container as part of its command. Docker's own flags go before the image.`,
  'argument-as-command': ({ flag }: Values<'flag'>) =>
    t`Arguments after the image name replace the whole CMD, so Docker tried to run \`${flag}\` as a program.`,
  'entrypoint-plus-command': ({ command, entrypoint }: Values<'command' | 'entrypoint'>) =>
    t`The command \`${command}\` doesn't replace the ENTRYPOINT, \`${entrypoint}\`. It is appended as arguments.`,
  'shell-entrypoint': ({ command }: Values<'command'>) =>
    t`The ENTRYPOINT is in shell form, so it ignores the arguments \`${command}\`.`,
  'not-executable': ({ path, mode }: Values<'path' | 'mode'>) =>
    t`\`${path}\` has no execute permission for this user (mode ${mode}).`,
  'mode-from-host': ({ source }: Values<'source'>) =>
    t`The file is mounted from \`${source}\`, so its mode on the host counts, not the one in the image.`,
  crlf: ({ path }: Values<'path'>) =>
    t`\`${path}\` has Windows (CRLF) line endings. Linux reads the carriage return as part of each line.`,
  'crlf-word': ({ word }: Values<'word'>) =>
    t`The script has Windows (CRLF) line endings, so \`${word}\` has an invisible carriage return at its end.`,
  'no-interpreter': ({ path, needs }: Values<'path' | 'needs'>) =>
    t`\`${path}\` exists, but its \`#!\` line names \`${needs}\`, which doesn't.`,
  'no-loader': ({ path, needs }: Values<'path' | 'needs'>) =>
    t`\`${path}\` is dynamically linked, and the image lacks its loader, \`${needs}\`. Build it statically, or use an image with the same C library.`,
  'no-shebang': ({ path }: Values<'path'>) =>
    t`\`${path}\` doesn't start with a \`#!\` line, so Linux doesn't know how to run it.`,
  'wrong-platform': ({ path }: Values<'path'>) =>
    t`\`${path}\` was built for another CPU architecture than this amd64 host.`,
  'module-missing': ({ name }: Values<'name'>) =>
    t`The program couldn't find the module \`${name}\`.`,
  'module-not-installed': ({ name }: Values<'name'>) =>
    t`\`${name}\` is neither a file nor an installed package in the image.`,
  'no-variable': ({ subject }: Values<'subject'>) =>
    t`The program needs the variable \`${subject}\`, which isn't set.`,
  'variable-unset': ({ name, path, line }: Values<'name' | 'path' | 'line'>) =>
    t`\`${name}\` wasn't set in the shell or in \`.env\` when Compose read \`${path}\`, so it became an empty string on line ${line}.`,
  'env-file-too-late': ({ name }: Values<'name'>) =>
    t`\`${name}\` is set only for the container. Compose fills in its own file from the shell and \`.env\`. Write \`$$\` to leave a variable to the container.`,
  'dotenv-not-passed': ({ name }: Values<'name'>) =>
    t`\`${name}\` is in \`.env\`, which only fills in the Compose file. Pass it to the container with \`environment\` or \`env_file\`.`,
  'dollar-in-value': ({ name }: Values<'name'>) =>
    t`Compose reads the \`$\` in the value of \`${name}\` as the start of a variable. Write \`$$\` for a dollar sign.`,
  'quotes-in-value': ({ name }: Values<'name'>) =>
    t`The quotes around the value of \`${name}\` became part of the value. \`--env-file\` and Compose's \`- NAME=value\` lists don't remove them.`,
  'output-buffered': () =>
    t`Python has printed output, but buffers it when stdout isn't a terminal, so \`docker logs\` doesn't have it yet.`,
  'settings-changed': ({ key, name }: Values<'key' | 'name'>) =>
    t`\`${key}\` has changed in the Compose file since \`${name}\` was created. \`docker compose up\` applies changes; \`restart\` and \`start\` don't.`,
  restarted: ({ name, status }: Values<'name' | 'status'>) =>
    t`\`${name}\` exited with status ${status}, and its restart policy started it again.`,
  'flag-after-container': ({ flag }: Values<'flag'>) =>
    t`\`${flag}\` comes after the container's name, so Docker tried to run it as a program. Flags go before the name.`,
  'module-elsewhere': ({ path }: Values<'path'>) =>
    t`The image has \`${path}\`, but the program doesn't look for that exact path.`,
  'script-test': ({ command, line }: Values<'command' | 'line'>) =>
    t`The script gave up on the result of \`${command}\` on line ${line}.`,
  'compose-no-shell': ({ word }: Values<'word'>) =>
    t`Compose runs \`command\` without a shell, and drops everything from \`${word}\` on. Use \`sh -c\`.`,
  'no-input': () =>
    t`The program reads from stdin, which is closed without \`-i\` (in Compose, \`stdin_open\`).`,
  'run-as-javascript': ({ program }: Values<'program'>) =>
    t`\`${program}\` isn't executable, so the image's entrypoint passed it to \`node\`.`,
  'no-command-to-exec': () =>
    t`The entrypoint script ends with \`exec "$@"\`, but the container has no command. Setting an entrypoint clears any CMD of the base image, so set the command too.`,
  'firewall-bypassed': ({ node, port }: Values<'node' | 'port'>) =>
    t`Another host reached port ${port}, although \`${node}\` drops incoming traffic by default. Docker forwards published ports past the INPUT chain, where ufw filters. Publish on 127.0.0.1, or filter in DOCKER-USER.`,
  'command-not-run': ({ command }: Values<'command'>) =>
    t`The entrypoint script gets \`${command}\` as arguments, but never runs them. End it with \`exec "$@"\`.`,
};
