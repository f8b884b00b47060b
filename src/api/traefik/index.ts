/** Traefik's reading of labels. */
export * from './config';
export { namedIn } from './labels';
export { isInRange } from './matchers';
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
} from './workload';
