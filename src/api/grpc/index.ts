/** HTTP/2, gRPC and Protocol Buffers, for BuildKit's session and status stream. */
export * from './grpc.ts';
export type { Header } from './hpack.ts';
export { ProtoWriter, readProto, textOf, type ProtoField } from './protobuf.ts';
