/** The sentences of tips. Text in backticks is shown as code. */
import { t } from '../../i18n/index.ts';
import { word, type Wording } from '../../lib/base/index.ts';
import type { Remark } from './rule.ts';
import type { Tip } from './tips.ts';

export const TIP_WORDS: Wording<Tip> = {
  'open-quote': () =>
    t`A quote or parenthesis is still open, so the \`>\` prompt is waiting for the rest. Press Ctrl-C and try again.`,
  'container-shell': ({ node }) =>
    t`This shell is inside the container, and Docker runs outside it. Type \`exit\` to return to ${node}:`,
  endless: ({ name }) =>
    t`\`${name}\` runs until you stop it, and ignores what you type. Press Ctrl-C to stop it.`,
  'ignores-interrupt': ({ name }) =>
    t`PID 1 in ${name} ignores Ctrl-C. A third Ctrl-C frees this terminal but leaves the container running. You can kill it from a second terminal:`,
  attached: ({ name }) =>
    t`This terminal is attached to ${name}. Press Ctrl-C to stop it. Use -d to run a container in the background.`,

  'pasted-prompt': () =>
    t`The start of that line is the prompt, which the terminal prints. Type only what follows it:`,
  placeholder: ({ name }) =>
    t`${name} is a placeholder. Replace it with your own value, without the brackets.`,
  'placeholder-example': ({ word, meant }) =>
    t`${word} is a placeholder. Replace it with your own value, such as ${meant}:`,
  'token-without-swarm': ({ name }) =>
    t`${name} is a placeholder for a join token. Create a swarm first to get one:`,
  token: ({ name, leader }) =>
    t`${name} is a placeholder for the join token that ${leader} issues. Here is the full command:`,
  capital: () => t`Commands are case-sensitive, and \`docker\` is all lowercase:`,
  'without-docker': ({ name }) => t`\`${name}\` is a subcommand of \`docker\`, not a program:`,
  'missing-space': ({ word, meant }) => t`A space is missing between ${meant} and ${word}:`,
  'unknown-command': ({ group, word, meant }) =>
    t`\`${group}\` has no command ${word}. Did you mean ${meant}?`,
  'scale-pair': () => t`Join the service’s name and its number of replicas with \`=\`:`,
  'one-dash': ({ meant }) => t`A long flag starts with two dashes, as in \`${meant}\`:`,
  'typographic-dash': ({ word, meant }) =>
    t`${word} starts with a typographic dash. Type \`${meant}\` with the hyphen key:`,

  'other-directory': ({ word, meant }) =>
    t`Your shell is in \`${word}\`, but this step works in \`${meant}\`:`,
  'other-node': ({ word, meant }) => t`You ran that on ${word}, but this step runs it on ${meant}:`,
  'host-redirect': ({ node }) =>
    t`The \`>\` is outside the quotes of \`sh -c\`, so it writes to a file on ${node}, not in the container.`,
  'bind-for-volume': ({ word, meant }) =>
    t`The slash makes \`${word}\` a path on the host, so Docker made a bind mount instead of the volume \`${meant}\`.`,
  'volume-for-bind': ({ name }) =>
    t`Without a slash, \`${name}\` names a volume, not the directory on the host.`,
  'other-target': ({ name, port, exposed }) =>
    t`You published port ${port} of \`${name}\`, but its image uses port ${exposed}.`,
  'other-container': ({ word, meant }) =>
    t`That ran in \`${word}\`, but this step is about \`${meant}\`. Each container has its own files and processes.`,
  'on-host': ({ word, meant }) => t`That ran on ${word} itself, not inside \`${meant}\`.`,
  'other-object': ({ word, meant }) =>
    t`That changed \`${word}\`, but this step is about \`${meant}\`.`,
  'container-for-service': () =>
    t`That started a single container, which the swarm doesn't manage. This step needs a service.`,
  'service-for-container': () =>
    t`That created a service, whose containers the swarm manages. This step needs a single container.`,
  'config-for-secret': () => t`That created a config, but this step needs a secret.`,
  'secret-for-config': () => t`That created a secret, but this step needs a config.`,
  'volume-for-network': () => t`That created a volume, but this step needs a network.`,
  'network-for-volume': () => t`That created a network, but this step needs a volume.`,
  'other-name': ({ word, meant }) =>
    t`You named it \`${word}\`, but this step needs the name \`${meant}\`.`,
  'no-name': ({ name }) => t`You gave it no name, but this step needs the name \`${name}\`.`,
  'no-port': ({ name }) => t`That publishes no port, so nothing answers on port ${name}.`,
  'chosen-port': ({ word, port, meant }) =>
    t`\`${word}\` names only the container's port, so Docker published it on port ${String(port)}, not ${meant}.`,
  'other-port': ({ word, port, meant }) =>
    t`\`${word}\` publishes port ${String(port)}, but this step needs port ${meant}.`,
  'empty-node': ({ node, name }) =>
    t`${node} has no replica of \`${name}\`. They all started while it was away, and Swarm doesn't move running tasks.`,

  'too-early': () => t`That command comes later in this step. Run it again when you get there.`,
  'manager-token': ({ node }) =>
    t`That was the manager token, so ${node} joined as a manager. This step needs the worker token.`,
  'worker-token': ({ node }) =>
    t`That was the worker token, so ${node} joined as a worker. This step needs the manager token.`,
  interrupted: ({ name }) =>
    t`Ctrl-C stopped \`${name}\`, because this terminal was attached to it. Use -d to run a container in the background.`,
  'other-context': ({ word, directory, meant }) =>
    t`\`${word}\` is the build context, so Docker built from \`${directory}\`, not from \`${meant}\`.`,
  'tag-for-build': ({ name, word }) =>
    t`\`docker tag\` builds nothing, so \`${name}\` is only another name for the old image \`${word}\`.`,
  'too-many-replicas': ({ name, count }) =>
    t`You scaled \`${name}\` to ${count}, but fewer replicas would do.`,
  'too-few-replicas': ({ name, count }) =>
    t`You scaled \`${name}\` to ${count}, but this step needs more replicas.`,
  'idle-node': ({ word, name, task, node }) =>
    t`${word} had no running task of \`${name}\`. \`${task}\` runs on ${node}.`,
  'other-value': ({ word, meant }) =>
    t`That worked, but this step needs \`${meant}\` instead of \`${word}\`.`,
  'mix-up': ({ word, meant }) =>
    t`Your command works on \`${word}\`, but this step is about \`${meant}\`.`,
  'service-name': ({ name, word }) =>
    t`\`${name}\` is a service, and \`docker ${word}\` works only on containers.`,
  'bad-docker-id': ({ name }) =>
    t`A username on Docker Hub has 4 to 30 lowercase letters and digits, so \`${name}\` can't be one.`,
};

/** A final colon introduces the suggested command, so it becomes a period if there is none. */
export function tipText({ tip, command }: Remark): string {
  const text = word(TIP_WORDS, tip);
  return command ? text : text.replace(/:$/, '.').replace(/：$/, '。');
}

export const trialText = ({ isForStep }: { readonly isForStep?: boolean | undefined }): string =>
  isForStep
    ? t`Tried on a copy: it does what this step needs.`
    : t`Tried on a copy: the failure is gone.`;
