/** `POST /session` and `POST /grpc`: connections on which BuildKit and its clients call each other. */
import { route, type Router } from '../../../../api/index.ts';
import type { EngineParts } from '../../parts.ts';
import { openControl } from '../control/connection.ts';

export const SESSION_ROUTES: Router<EngineParts> = [
  route('POST /session', (engine, call) => engine.buildKit.sessions.open(call)),
  route('POST /grpc', (engine, call) => openControl(engine.buildKit, call)),
];
