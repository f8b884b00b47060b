/** Compose files as `docker stack deploy` reads them. `docker compose` has a different loader, in `../compose`. */
export { ignoredAddresses } from './decode.ts';
export { parseCompose, isDict, type Dict } from './document.ts';
export { absolute, loadCompose, type Compose, type ComposeFile } from './load.ts';
export { layersOf } from './merge.ts';
export { labelsOf, strings } from './values.ts';
export { Namespace } from './namespace.ts';
export { ignoredText } from './properties.ts';
export { isUserDefined, LABEL_IMAGE, serviceSpec, type ServiceContext } from './service.ts';
export { stackConfigText } from './stack-config.ts';
export { versionOf } from './validate.ts';
