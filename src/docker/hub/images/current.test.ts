import { expect, test } from 'vitest';
import { parseReference, type ImageReference } from '../../../api/index.ts';
import type { Manifest } from '../../content/index.ts';
import { findManifest, hubNamed, hubTags, mayLack, type HubName } from '../hub.ts';

const referenceTo = (name: string) => parseReference(name) as ImageReference;
const found = (name: string, hub: HubName = 'current') =>
  findManifest(hubNamed(hub), referenceTo(name)) as Manifest;

/** The last column is from docker-library/official-images on August 21, 2026. */
test.each([
  ['alpine:latest', '3.18.4', '3.24.1'],
  ['debian:stable-slim', '12.2-slim', '13.6-slim'],
  ['ubuntu:latest', '22.04', '26.04'],
  ['nginx:alpine', '1.25.3-alpine', '1.31.4-alpine3.24'],
  ['nginx:1.12', '1.12.2', '1.12.2'],
  ['postgres:latest', '16.1', '18.6-trixie'],
  ['mysql:latest', '8.2.0', '26.7.0'],
  ['redis:latest', '7.2.3', '8.10.1'],
  ['golang:alpine', '1.21.4-alpine', '1.27.0-alpine3.24'],
  ['node:lts', '20.9.0', '24.19.0'],
  ['perl:5', '5.38.0', '5.44.0'],
  ['eclipse-temurin:21', '21.0.1_12-jdk', '21.0.12_8-jdk'],
  ['public.ecr.aws/docker/library/python:3', '3.12.0', '3.14.7'],
])('%s moves from %s to %s', (name, before, now) => {
  const { digest, image } = found(name);
  const repository = name.split(':')[0]!;
  expect(found(name, 'real').image).toBe(found(`${repository}:${before}`, 'real').image);
  expect(image.id).toBe(found(`${repository}:${now}`).image.id);
  expect(found(`${repository}@${digest}`).digest).toBe(digest);
});

test.each([
  ['nginx', 'debian:trixie-slim'],
  ['python:3.13-alpine', 'alpine'],
  ['golang', 'debian'],
])('%s shares its first layer with %s', (name, base) => {
  expect(found(name).image.layers[0]!.diffId).toBe(found(base).image.layers[0]!.diffId);
});

test.each([
  'openjdk:latest',
  'openjdk:17-jdk-slim',
  'openjdk:8-jdk-alpine',
  'java:8',
  'centos:latest',
  'bitnami/redis:7.2',
  'bitnami/kafka:latest',
])('%s is deleted, and gets no placeholder', (name) => {
  const hub = hubNamed('current');
  const reference = referenceTo(name);
  expect(found(name)).toBe('manifest-unknown');
  expect(mayLack(hub, reference)).toBe(false);
  expect(hubTags(hub, reference)).not.toContain(reference.tag);
  expect(found(name, 'real')).toHaveProperty('digest');
});

test.each([
  'openjdk:17.0.2-jdk-slim',
  'openjdk:8u212-jre-alpine',
  'maven:3-openjdk-17',
  'centos:7',
  'bitnami/redis',
  'bitnamilegacy/kafka:3.6',
])('%s remains', (name) => expect(found(name)).toHaveProperty('digest'));
