/** Opens a WebSocket to the class server, which also served this page. */
export const openSocket = (path: string) => () =>
  new WebSocket(location.origin.replace(/^http/, 'ws') + path);
