export { AgentStreams } from './agent-streams.ts';
export { Dispatcher } from './dispatcher.ts';
