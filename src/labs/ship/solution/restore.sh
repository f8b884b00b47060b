#!/bin/bash
set -e
cd "$(dirname "$0")"
db=$(docker ps -q -f name=board_db)
docker exec -i "$db" psql -q -U postgres < backups/board.sql
