/** Traefik's reading of labels. */
export * from './config.ts';
export { namedIn } from './labels.ts';
export { isInRange } from './matchers.ts';
export {
  PORT_OPTION,
  normalName,
  traefikLabelPrefix,
  traefikMajor,
  traefikProvider,
  usesVirtualIp,
  type TraefikProblem,
  type TraefikSetup,
  type TraefikWorkload,
} from './workload.ts';
