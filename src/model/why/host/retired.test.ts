import { expect, test } from 'vitest';
import { InlineCluster } from '../../../host/inline/index.ts';
import { sampledWhyCases, type WhyCase } from '../../../testing/why-cases.ts';

const options = { engineVersion: '29.7.2' };
const install = (names: string) => `RUN apt-get update && apt-get install -y ${names}`;

const build = (
  from: string,
  step: string,
  kind: WhyCase['kinds'][number],
  cures?: string,
): WhyCase => ({
  name: `${from}: ${step}`,
  options,
  files: { Dockerfile: `FROM ${from}\n${step}\n` },
  run: ['docker build .'],
  rule: kind === 'image-removed' ? 'image deleted by its publisher' : 'reason stated by a program',
  kinds: [kind],
  ...(cures && { cures }),
});

sampledWhyCases(3, [
  build('python:3.8-slim-buster', install('curl'), 'release-archived', 'python:3.8-slim-bookworm'),
  build('node:12-slim', install('curl'), 'release-archived', '//archive'),
  build('centos:7', 'RUN yum install -y git', 'release-archived', 'almalinux:9'),
  build('python:3.11-slim', install('libgl1-mesa-glx curl'), 'package-removed', '-y libgl1 curl'),
  build('alpine', 'RUN apk add python make', 'package-removed', 'add python3 make'),
  build('openjdk:17-jdk-slim AS build', 'RUN true', 'image-removed', 'eclipse-temurin:17 AS build'),
  { ...build('ubuntu:24.04', 'RUN useradd -u 1000 app', 'id-taken'), says: '`ubuntu`' },
  { ...build('ubuntu:24.04', 'RUN groupadd -g 1000 app', 'id-taken'), says: '`ubuntu`' },
  {
    name: 'a service with a deleted image',
    options,
    run: ['docker swarm init; docker service create -d --name mq bitnami/rabbitmq; sleep 20'],
    ask: 'service:mq',
    rule: 'task image has a replacement',
    kinds: ['image-removed'],
    says: 'bitnamilegacy/rabbitmq',
  },
]);

test('a cluster on an earlier engine keeps its date', () => {
  const line = `docker run debian:10 apt-get update && docker run debian:13 sh -c 'apt-get update && apt-get install -y netcat'`;
  expect(new InlineCluster({ nodes: 1 }).exec('node1', `${line}; echo status $?`).stdout).toContain(
    'status 0',
  );
});
