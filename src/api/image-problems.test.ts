import { expect, test } from 'vitest';
import { imageProblem } from './image-problems.ts';

test.each([
  ['bitnami/redis:7.2', 'removed', 'bitnamilegacy/redis:7.2'],
  ['docker.io/bitnami/rabbitmq', 'removed', 'bitnamilegacy/rabbitmq'],
  ['openjdk:17-jdk-slim', 'removed', 'eclipse-temurin:17'],
  ['openjdk:8-jre-alpine', 'removed', 'eclipse-temurin:8-jre'],
  ['public.ecr.aws/docker/library/openjdk', 'removed', 'eclipse-temurin:21'],
  ['minio/minio:RELEASE.2024-11-07T00-52-20Z', 'removed', 'cgr.dev/chainguard/minio'],
  [`minio/mc@sha256:${'0'.repeat(64)}`, 'removed', 'cgr.dev/chainguard/minio-client'],
  ['centos', 'removed', 'almalinux:9'],
  ['consul', 'removed', 'hashicorp/consul'],
  ['traefik:1.7-alpine', 'api-too-old', 'traefik:v3.7'],
  ['traefik:v2.10', 'api-too-old', 'traefik:v2.11'],
  ['traefik:v2.11.30', 'api-too-old', 'traefik:v2.11'],
  ['traefik:3.5', 'api-too-old', 'traefik:v3.7'],
  ['traefik:v3.6.0', 'api-too-old', 'traefik:v3.7'],
  ['containrrr/watchtower', 'api-too-old', 'nickfedor/watchtower'],
])('%s is %s on Docker 29 only, and %s replaces it', (image, kind, replacement) => {
  expect(imageProblem(image, '29.7.2')).toMatchObject({ kind, replacement });
  expect(imageProblem(replacement, '29.7.2')).toBeUndefined();
  expect(imageProblem(image, '28.5.2')).toBeUndefined();
});

test.each([
  'traefik',
  'traefik:v2',
  'traefik:v2.11.31',
  'traefik:v3',
  'traefik:v3.6.1',
  'traefik:v3.10',
  'traefik/whoami:v1.10',
  'bitnami/redis',
  'quay.io/minio/minio',
  `bitnami/redis:7.2@sha256:${'0'.repeat(64)}`,
  'openjdk:17.0.2-jdk-slim',
  'example.com/bitnami/redis:7.2',
  'Not an image',
])('%s has no known problem', (image) => expect(imageProblem(image, '29.7.2')).toBeUndefined());
