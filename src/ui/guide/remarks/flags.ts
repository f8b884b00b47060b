/** Tips about flags: wrong dashes, flags after the image, and swapped ports. */
import { flagValues } from '../../../model';
import { WELL_KNOWN } from './names';
import { onNameTaken } from './ports';
import {
  corrected,
  hasFailed,
  hasFlag,
  madeBy,
  onDocker,
  preceded,
  runAgain,
  withWord,
  type Rule,
} from './rule';
import type { Tip } from './tips';

/** Long flags that beginners use. */
const LONG = /^(name|rm|detach|publish|network|replicas|token|advertise-addr|volume|image)(=|$)/;
/** `docker run` flags that a container's own command rarely takes. */
const OWN = /^(-d|-it|-p|--name|--rm|--detach|--publish)$/;
/** Many programs take these too, so they count only if Docker tried to run one as a program. */
const WITH_VALUE = /^(-[evuw]|--(env|env-file|volume|user|network|memory|entrypoint))$/;
const SWITCH = /^(-[ditP]+|--(rm|detach|init|privileged|read-only))$|=/;
const NOT_FOUND = 127;

const isImage = (word: string) => WELL_KNOWN.includes(word.split(':')[0]!);

export const onDashes: Rule = (line) => {
  const { call } = line;
  if (!call || !hasFailed(call)) return undefined;
  const { words, args, command } = call;
  // After the image or the container, flags belong to another program: `find -name`.
  const hasProgram = /^(container|service|compose) (run|exec|create)$/.test(command);
  const isUnderstood = hasProgram && /^\w/.test(args[0] ?? '');
  const end = isUnderstood ? words.length - args.length : words.findIndex(isImage);
  let { text } = line;
  let tip: Tip | undefined;
  for (const word of end < 0 ? words : words.slice(0, end)) {
    const [, dash, name = ''] = /^([-–—])(\w.*)$/.exec(word) ?? [];
    const isLong = LONG.test(name);
    if (dash === undefined || (dash === '-' && !isLong)) continue;
    const meant = `${isLong || name.length > 3 ? '--' : '-'}${name}`;
    // Explain the first mistake, and fix all of them.
    tip ??= { kind: dash === '-' ? 'one-dash' : 'typographic-dash', word, meant };
    text = withWord({ ...line, text }, word, meant)?.text ?? text;
  }
  return tip && { tip, command: corrected(line, text) };
};

export const onFlagBehind = onDocker(/^container run$/, (line, known) => {
  const [name = '', ...rest] = line.call.args;
  const [first = ''] = rest;
  const isMisplaced = OWN.test(first)
    ? isImage(name) || hasFailed(line.call)
    : WITH_VALUE.test(first) && line.call.status === NOT_FOUND;
  if (!isMisplaced) return undefined;
  let end = 0;
  while (rest[end]?.startsWith('-')) end += SWITCH.test(rest[end]!) ? 1 : 2;
  const flags = rest.slice(0, end);
  const better = line.text.replace([name, ...flags].join(' '), [...flags, name].join(' '));
  // If an older container has the name, Docker's error is about that.
  const conflict = onNameTaken({ ...line, text: better }, known);
  const command = runAgain(line, known, corrected(line, better));
  return conflict ?? { tip: { kind: 'flag-after-image', name }, command };
});

export const onPortsTurned = onDocker(/^container run$/, (line, known) => {
  const { call } = line;
  const [name = '', program] = call.args;
  const ports = flagValues(call, 'publish').find((value) => /^80:(?!(80|443)$)\d+$/.test(value));
  // With a custom configuration, the server may listen on any port.
  const isCustom = program !== undefined || hasFlag(call, 'volume', 'mount', 'env');
  const made = madeBy(line, known);
  if (!ports || !made || isCustom || !/^(nginx|httpd)(:|$)/.test(name)) return undefined;
  const better = line.text.replace(ports, ports.split(':').toReversed().join(':'));
  return {
    tip: { kind: 'ports-swapped', name },
    command: preceded(`docker rm -f ${made.name}`, corrected(line, better)),
  };
});
