/** Entry point for reading and writing the files and links that people pass around. */
export * from '../../host/platform/text-file';
export * from './packed-text';
export * from './size-limits';
