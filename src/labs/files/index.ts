/** Entry point for reading and writing the files and links that people pass around. */
export * from '../../host/platform/text-file.ts';
export * from './packed-text.ts';
export * from './size-limits.ts';
