/** BuildKit's messages, for the client and the daemon. */
export * from './packets.ts';
export * from './source.ts';
export * from './status.ts';

/** The gRPC methods that the client serves on a BuildKit session. */
export const DIFF_COPY = '/moby.filesync.v1.FileSync/DiffCopy';
export const SEND_FILES = '/moby.filesync.v1.FileSend/DiffCopy';
export const CREDENTIALS = '/moby.filesync.v1.Auth/Credentials';
export const GET_SECRET = '/moby.buildkit.secrets.v1.Secrets/GetSecret';
export const CHECK_AGENT = '/moby.sshforward.v1.SSH/CheckAgent';
export const UPLOAD = '/moby.upload.v1.Upload/Pull';
export const HEALTH_CHECK = '/grpc.health.v1.Health/Check';
