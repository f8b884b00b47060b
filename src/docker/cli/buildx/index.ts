/** The buildx plugin's build client, which runs builds through BuildKit's gRPC services. */
export * from './answer.ts';
export { NO_SPEC, isRemoteContext, type BuildSpec } from './build-spec.ts';
export { BuildxDisplay, displayOptions, isDisplayMode } from './display.ts';
export { rememberContext } from './local-state.ts';
export { metadataOf, metadataRecord } from './metadata.ts';
export { parseOutput, withShorthands } from './outputs.ts';
export { build, inWords, tryToBuild, type Built } from './run.ts';
export { newRef } from './solve.ts';
export { Instances, bootBuilder, builderName, chooseBuilder } from './instances.ts';
export type { BuilderNode, Instance } from './instances.ts';
export { findWorker, type BuilderWorker } from './workers.ts';
export { diskUsage, preparePrune, type CacheRecord } from './usage.ts';
export { forgetBuild, pastBuild, pastBuilds, replay, type PastBuild } from './history.ts';
