/** The stages that turn a user's files into a plan, a list of questions, or an error. */
import type { ServiceSpec } from '../../api/index.ts';
import { encodeUtf8 } from '../../lib/base/index.ts';
import { swarmFor } from './cluster.ts';
import { convertCompose } from './compose.ts';
import { dataOf } from './data.ts';
import { addressesOf, CallGraph, protocolOf } from './dependencies.ts';
import { deploymentOf } from './deployment.ts';
import { lineFinder } from './edit.ts';
import { serviceFacts, STACK_NAME, stackFacts } from './facts.ts';
import { isMonitor, shortImage } from './images.ts';
import { inspectToStack, stackFileOf } from './inspect.ts';
import { loadStack, parseStack, suppliedFiles, type LoadedStack } from './load.ts';
import { isLocalName } from './official.ts';
import { needsPlaceholder, proxyQuestions } from './placeholders.ts';
import type { Conversion, PlannedService, StackInput, StackPlan, StackReading } from './plan.ts';
import { StackRefusal, STACK_LIMITS } from './refusal.ts';
import { describeService, type Service } from './service.ts';
import { targetsOf } from './targets.ts';
import { warningsOf } from './warnings/index.ts';

const DEFAULT_NAME = 'stack';
/** Settings that matter under Compose, and that `docker stack deploy` passes over with one line of output. */
const IGNORED = ['network_mode', 'privileged', 'devices', 'pid', 'security_opt', 'shm_size'];

/** Checks the size of the files, and converts `docker service inspect` output. */
export function asStackFile(input: StackInput): StackInput {
  const { files, main } = input;
  if (!Object.hasOwn(files, main)) throw new StackRefusal({ kind: 'no-file' });
  const limit = STACK_LIMITS.bytes;
  for (const [path, text] of Object.entries(files))
    if (text.length > limit || encodeUtf8(text).length > limit)
      throw new StackRefusal({ kind: 'bytes', limit }, undefined, path);
  const converted = inspectToStack(files[main]!);
  return converted === undefined ? input : { ...input, files: { ...files, [main]: converted } };
}

/** The stack's name according to addresses such as `shop_db:5432`. */
function impliedName(services: readonly Service[]): string | undefined {
  for (const { host, port, isCertain } of services.flatMap(addressesOf)) {
    if ((!port && !isCertain) || services.some(({ hosts }) => hosts.includes(host))) continue;
    const service = services.find(({ name }) => host.endsWith(`_${name}`));
    const prefix = service && host.slice(0, -service.name.length - 1).replace(/^tasks\./, '');
    if (prefix && STACK_NAME.test(prefix)) return prefix;
  }
  return undefined;
}

export function loadServices(input: StackInput) {
  const config = parseStack(input.files[input.main]!, input.engine);
  const facts = stackFacts(config);
  const load = (name: string) => {
    if (!STACK_NAME.test(name)) throw new StackRefusal({ kind: 'bad-name' });
    const stack = loadStack(input, config, name);
    const services = [...stack.specs.keys()].map((key) =>
      describeService(stack, key, serviceFacts(config, input, key)),
    );
    return { stack, services, facts };
  };
  const given = input.name ?? facts.name;
  const loaded = load(given ?? DEFAULT_NAME);
  const name = given === undefined && impliedName(loaded.services);
  if (!name) return loaded;
  const renamed = load(name);
  renamed.stack.assumptions.push({ kind: 'name', name });
  return renamed;
}

function planService(
  service: Service,
  line: number,
  stack: LoadedStack,
  graph: CallGraph,
): PlannedService {
  const { name, spec, facts, product, container, isJob } = service;
  const image = shortImage(container.Image!);
  const isPlaceholder = needsPlaceholder(service, stack, graph);
  if (isPlaceholder) stack.assumptions.push({ kind: 'placeholder', service: name, image });
  if (isPlaceholder && !isJob && !container.Healthcheck?.Test)
    stack.assumptions.push({ kind: 'image-check', service: name });
  if (service.settings['build'] !== undefined || isLocalName(service.repository))
    stack.assumptions.push({ kind: 'pushed', service: name, name: image });
  const names = IGNORED.filter((key) => key in service.settings);
  if (names.length > 0) stack.assumptions.push({ kind: 'ignored', service: name, names });
  return {
    name,
    line,
    image,
    spec,
    role: isJob ? 'job' : product.role === 'monitor' ? 'app' : product.role,
    isPlaceholder,
    isMonitor: isMonitor(name, product),
    startUs: facts.startUs,
    sigterm: facts.sigterm,
    ports: graph.portsOf(service),
    protocol: protocolOf(service),
    needs: graph.needsOf(service),
    data: dataOf(service, stack.assumptions),
  };
}

function planStack(input: StackInput, isConverted: boolean): StackReading {
  const { stack, services, facts } = loadServices(input);
  const { assumptions } = stack;
  if (isConverted) assumptions.push({ kind: 'inspect' });
  const graph = new CallGraph(services, assumptions);
  const lineOf = lineFinder(input.files[input.main]!);
  const unplaced = services.map((service) =>
    planService(service, lineOf(['services', service.name]), stack, graph),
  );
  const swarm = swarmFor(unplaced, input, facts, assumptions);
  const planned = unplaced.map((service) => ({ ...service, nodes: swarm.nodesOf(service) }));
  const known = services.map((service, i) => ({ ...service, ...planned[i]! }));
  const targets = targetsOf(known, assumptions);

  const questions = services.flatMap((service) => proxyQuestions(service, stack));
  if (targets.length === 0)
    for (const { name, role, ports } of planned)
      if (role !== 'job' && ports.length === 0) questions.push({ kind: 'port', service: name });
  if (questions.length > 0) return { kind: 'questions', questions };

  const { nodes, managers } = swarm.cluster;
  const mayHaveWorkers = managers < nodes || (nodes > 1 && !(input.managers ?? facts.managers));
  const warnings = warningsOf(known, stack, lineOf, mayHaveWorkers);
  const deployment = deploymentOf(stack, known, swarm);
  // A simulated proxy needs each upstream only for the routes that lead to it.
  const relevant = assumptions.filter(
    (each) =>
      each.kind !== 'needs' ||
      planned.some(({ name, isPlaceholder }) => isPlaceholder && name === each.service),
  );
  const distinct = new Map(relevant.map((each) => [JSON.stringify(each), each]));
  return {
    kind: 'plan',
    plan: {
      name: stack.namespace.name,
      input,
      engine: stack.engine,
      cluster: swarm.cluster,
      ...deployment,
      services: planned,
      targets,
      assumptions: [...distinct.values()],
      warnings: warnings.filter(({ kind }) => kind !== 'missing-tag'),
      tagChecks: warnings.flatMap((each) => (each.kind === 'missing-tag' ? [each] : [])),
    },
  };
}

/** Describes services that are already deployed. They keep their full names unless all are in one stack. */
export function planRunning(
  specs: readonly ServiceSpec[],
  isPlaceholder: (spec: ServiceSpec) => boolean,
): Pick<StackPlan, 'services' | 'targets'> {
  const { stack, services } = loadServices({
    main: 'running',
    files: { running: stackFileOf(specs) },
  });
  const graph = new CallGraph(services, []);
  const planned = services.map((service) => {
    const spec = specs.find(({ Name }) => Name === service.spec.Name || Name === service.name)!;
    return { ...planService(service, 0, stack, graph), spec, isPlaceholder: isPlaceholder(spec) };
  });
  const known = services.map((service, i) => ({ ...service, ...planned[i]! }));
  return { services: planned, targets: targetsOf(known, []) };
}

function readAsWritten(given: StackInput): StackReading {
  let input = given;
  try {
    input = asStackFile(given);
    return planStack(input, input !== given);
  } catch (error) {
    if (!(error instanceof StackRefusal)) throw error;
    const { at, file = input.main, message } = error;
    const line = typeof at === 'object' ? lineFinder(input.files[input.main]!)(at) : at;
    const isAsWritten = input === given || file !== input.main;
    return { kind: 'error', error: { file, line: isAsWritten ? line : undefined, message } };
  }
}

/** The copy of a Compose file for Swarm. Undefined if the file can't be parsed, or needs no change. */
export function conversionOf(input: StackInput): Conversion | undefined {
  try {
    const conversion =
      asStackFile(input) === input &&
      convertCompose(input.files[input.main]!, suppliedFiles(input));
    return conversion && conversion.changes.length > 0 ? conversion : undefined;
  } catch (error) {
    if (error instanceof StackRefusal) return undefined;
    throw error;
  }
}

/** The conversion of a file that the client accepted, if it has a Compose setting that the daemon refuses. */
export function conversionAfterRefusal({ input }: StackPlan): Conversion | undefined {
  const conversion = conversionOf(input);
  const helps = conversion?.changes.some(({ kind }) => kind === 'bridge' || kind === 'condition');
  return helps ? conversion : undefined;
}

/** An error comes with a conversion if that gets past it. */
export function readStack(input: StackInput): StackReading {
  const reading = readAsWritten(input);
  const conversion = reading.kind === 'error' && conversionOf(input);
  if (!conversion) return reading;
  const { text } = conversion;
  const copy = text && readAsWritten({ ...input, files: { ...input.files, [input.main]: text } });
  const isInVain = copy && copy.kind === 'error' && copy.error.message === reading.error.message;
  return isInVain ? reading : { ...reading, conversion };
}
