export { Allocator } from './allocator.ts';
