#!/bin/bash
set -e
cd "$(dirname "$0")"
export TAG=${1:?usage: release.sh TAG}
for part in api web; do
  docker build -t "learner/board-$part:$TAG" "$part"
  docker push "learner/board-$part:$TAG"
done
docker stack deploy -d -c stack.yaml board
