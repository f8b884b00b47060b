/** Data stores: caches and queues. */
import type { Program, ProgramTable } from '../../linux/kernel/index.ts';
import { memcached } from '../servers/memcached.ts';
import {
  rabbitmqEntrypoint,
  rabbitmqManagement,
  rabbitmqPlugins,
  rabbitmqServer,
  rabbitmqctl,
} from '../servers/rabbitmq.ts';
import { redisCli } from '../servers/redis/cli.ts';
import { redisServer } from '../servers/redis/server.ts';

export const programs: ProgramTable = new Map<string, Program>([
  ['redis-server', redisServer],
  ['redis-cli', redisCli],
  ['memcached', memcached],
  ['rabbitmq-entrypoint', rabbitmqEntrypoint],
  ['rabbitmq-server', rabbitmqServer],
  ['rabbitmq-management', rabbitmqManagement],
  ['rabbitmq-plugins', rabbitmqPlugins],
  ['rabbitmqctl', rabbitmqctl],
  ['rabbitmq-diagnostics', rabbitmqctl],
]);
