#!/bin/bash
set -e
cd "$(dirname "$0")"
mkdir -p backups
db=$(docker ps -q -f name=board_db)
docker exec "$db" pg_dump -U postgres --clean --if-exists > backups/new.sql
mv backups/new.sql backups/board.sql
