import { expect, test } from 'vitest';
import { parseReference, withDefaultTag, type ImageReference } from '../../../api/index.ts';
import { imageSize } from '../../content/image.ts';
import { findManifest, hubNamed } from '../hub.ts';
import { offersByRule } from './index.ts';

const found = (name: string) =>
  findManifest(hubNamed('real'), withDefaultTag(parseReference(name) as ImageReference));

function pulled(name: string) {
  const manifest = found(name);
  if (typeof manifest !== 'object') throw new Error(`${name}: ${manifest}`);
  return manifest.image;
}

/** Tags from public Dockerfiles, each with a string expected in the image's environment. */
test.each([
  ['node:18.20.4-alpine3.19', 'NODE_VERSION=18.20.4'],
  ['node:19.5.0-alpine', 'NODE_VERSION=19.5.0'],
  ['node:5.11.0-slim', 'NODE_VERSION=5.11.0'],
  ['node:8.2.1-alpine', 'NODE_VERSION=8.2.1'],
  ['node:8.9-slim', 'NODE_VERSION=8.9.4'],
  ['node:23', 'NODE_VERSION=23.11.1'],
  ['node:lts-trixie-slim', 'NODE_VERSION=24.19.0'],
  ['python:3.12.4-slim-bookworm', 'PYTHON_VERSION=3.12.4'],
  ['python:3.14-slim', 'PYTHON_VERSION=3.14.7'],
  ['python:3.6.5-jessie', 'PYTHON_VERSION=3.6.5'],
  ['golang:1.12-alpine3.10', 'GOLANG_VERSION=1.12.17'],
  ['golang:1.25', 'GOLANG_VERSION=1.25.14'],
  ['nginx:1.29-alpine', 'NGINX_VERSION=1.29.8'],
  ['redis:6.0.4-alpine3.11', 'REDIS_VERSION=6.0.4'],
  ['redis:8', 'REDIS_VERSION=8.10.1'],
  ['postgres:18-alpine', 'PG_MAJOR=18'],
  ['mysql:9', 'MYSQL_MAJOR=9.7'],
  ['mongo:8', 'MONGO_MAJOR=8.3'],
  ['rabbitmq:4-management-alpine', 'RABBITMQ_VERSION=4.3.5'],
  ['php:8.4-fpm-alpine', 'PHP_VERSION=8.4.24'],
])('%s exists, with %s', (name, setting) => {
  const image = pulled(name);
  expect(image.config.Env).toContain(setting);
  expect(imageSize(image)).toBeGreaterThan(5e6);
});

test.each([
  ['alpine:3.23', 7e6],
  ['debian:trixie-slim', 7e7],
  ['debian:bookworm-20240110-slim', 7e7],
  ['ubuntu:24.10', 7e7],
  ['httpd:2.4.62-alpine3.20', 5e7],
  ['eclipse-temurin:17-jre-alpine', 1e8],
  ['openjdk:8-jre-alpine', 5e7],
  ['wordpress:6.4-php8.2-apache', 3e8],
  ['maven:3.9.6-eclipse-temurin-17', 3e8],
  ['docker:24-cli', 3e7],
  ['traefik:v2.1.1', 5e7],
  ['elasticsearch:7.17.10', 3e8],
  ['rust:1.80-slim-bookworm', 5e8],
  ['memcached:1.6.21-alpine', 5e6],
  ['tomcat:9.0.50-jdk11', 3e8],
  ['gradle:6.5.0-jdk14', 3e8],
  ['java:8-jdk-alpine', 1e8],
  ['amazoncorretto:8u202', 1e8],
  ['ghost:5.2-alpine', 3e8],
  ['nginxinc/nginx-unprivileged:1.23-alpine-perl', 2e7],
  ['prom/prometheus:v2.13.1', 5e7],
  ['diamol/node', 5e7],
  ['arm64v8/redis:7-alpine', 2e7],
  ['mcr.microsoft.com/dotnet/sdk:8.0-alpine', 3e8],
  ['mcr.microsoft.com/dotnet/core/aspnet:3.1-bionic', 1e8],
  ['gcr.io/distroless/static-debian12:nonroot', 1e6],
  ['public.ecr.aws/docker/library/python:3.12-slim', 1e8],
  ['quay.io/prometheus/node-exporter:v1.1.2', 1e7],
  ['alpine:3.14@sha256:eb3e4e175ba6d212ba1d6e04fc0782916c08e1c9d7b45892e9796141b1d379ae', 5e6],
])('%s exists and has the right size', (name, size) => {
  expect(imageSize(pulled(name))).toBeGreaterThan(size);
});

test.each([
  'node:18.99',
  'node:18.20.4-alpine3.11',
  'python:3.15.7',
  'golang:1.12-trixie',
  'nginx:2',
  'postgres:17.99-alpine',
  'redis:latest-slim',
  'debian:bookworm-20240111',
  'alpine:3.99',
  'mcr.microsoft.com/dotnet/sdk:8.7',
  'prom/prometheus:2.13.1',
  'nginxinc/nginx-unprivileged:1.23-slim',
])('%s never existed', (name) => {
  expect(found(name)).toBe('manifest-unknown');
});

test('an image is built on the base that its tag names', () => {
  for (const [name, base] of [
    ['node:18.20.4-alpine3.19', 'alpine:3.19'],
    ['python:3.12.4-slim-bookworm', 'debian:bookworm-slim'],
    ['redis:7.4-bookworm', 'debian:bookworm-slim'],
  ] as const)
    expect(pulled(name).layers[0]!.diffId).toBe(pulled(base).layers[0]!.diffId);
});

test('a digest is found through its tag, and an unknown digest fails quickly', () => {
  const manifest = found('node:18.20.4');
  if (typeof manifest !== 'object') throw new Error(manifest);
  expect(found(`node:18.20.4@${manifest.digest}`)).toBe(manifest);
  expect(found(`redis@sha256:${'0'.repeat(64)}`)).toBe('manifest-unknown');
});

test('every image in the table can be built', () => {
  for (const name of ['alpine', 'redis', 'nginx']) {
    const offers = offersByRule(`library/${name}`);
    expect(offers.length).toBeGreaterThan(0);
    for (const offer of offers) expect(offer.image().steps.length).toBeGreaterThan(0);
  }
});
