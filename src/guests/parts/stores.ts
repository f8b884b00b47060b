/** Data stores: caches and queues. */
import type { Program, ProgramTable } from '../../linux/kernel';
import { memcached } from '../servers/memcached';
import {
  rabbitmqEntrypoint,
  rabbitmqManagement,
  rabbitmqPlugins,
  rabbitmqServer,
  rabbitmqctl,
} from '../servers/rabbitmq';
import { redisCli } from '../servers/redis/cli';
import { redisServer } from '../servers/redis/server';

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
