#!/bin/sh
# A watchdog that waits for the backend to exit, and then gives a new backend SECONDS to take over its clusters.
# If none does, the watchdog kills the containers that run the clusters' nodes. Disks are kept. If those
# containers are spread over a swarm, it reaches each host's engine from the container GATE, through PORT of the
# service LAUNCHERS, and then removes that container and service.
#
#   watch.sh CLAIM SECONDS OWNER [GATE LAUNCHERS PORT]
#
# A new backend takes over the clusters by removing the file CLAIM. OWNER is the label on every Docker object
# that the backend has created.
claim=$1 seconds=$2 mine="label=$3" gate=$4
read -r word wanted
case $word in
  done) rm -f "$claim"; exit ;;
  wait) seconds=$wanted ;;
esac
for second in $(seq "$seconds"); do
  if ! [ -e "$claim" ]; then exit; fi
  sleep 1
done
rm "$claim" || exit

halt='all=$(docker ps --quiet --filter "$0" --filter label=drydock.session)
if [ -n "$all" ]; then docker unpause $all; docker kill $all; fi'
if [ -z "$gate" ]; then exec sh -c "$halt" "$mine"; fi

each='for node in $(getent hosts "tasks.$1" | cut -d " " -f 1); do DOCKER_HOST=tcp://$node:$2 sh -c "$3" "$0"; done'
docker exec "$gate" sh -c "$each" "$mine" "$5" "$6" "$halt"
docker rm --force "$gate"
docker service rm $(docker service ls --quiet --filter "$mine")
