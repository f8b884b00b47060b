/** Compose progress output. */
export { COLORS, MONOCHROME } from './colors.ts';
export { done, failed, warning, working, type Event } from './event.ts';
export { COMPOSE_ITSELF, ResourceWriter } from './resource-writer.ts';
export {
  JsonWriter,
  PlainWriter,
  SILENT,
  ScreenWriter,
  DRY_RUN_PREFIX,
  type ProgressMode,
  type ProgressOptions,
  type Writer,
} from './writer.ts';
