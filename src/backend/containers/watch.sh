#!/bin/sh
# Waits until the backend is gone, then until another one has taken its clusters over. If none comes, it switches
# their machines off; disks stay. On a Swarm it reaches the nodes by the launchers, and then removes these.
#
#   watch.sh CLAIM SECONDS OWNER [GATE LAUNCHERS PORT]
#
# The next backend takes the file CLAIM away, and with it the clusters. OWNER is the label of all that it has made.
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
