#!/bin/sh
# Pushes every image with a Docker Hub name to the local Docker Hub, and removes the image from this disk, so
# that nodes pull what they need. Images from other registries stay on the disk.
#
#   publish.sh NAME PASSWORD
set -e
echo "$2" | docker login -u "$1" --password-stdin
docker images --format '{{.Repository}}:{{.Tag}}' | grep -v '<none>' | while read -r image; do
  case ${image%%/*} in
    "$image") ;;
    *.* | *:* | localhost) continue ;;
  esac
  docker push -q "$image"
  docker rmi "$image" >/dev/null
done
docker image prune -f
docker builder prune -af
