#!/bin/sh
# Creates the database on the first start, from the variables that the official image documents, and then runs
# the container's command.
set -e
case $1 in -*) set -- postgres "$@" ;; esac
case "$1 $2" in
  'postgres --version' | 'postgres -V' | 'postgres --help') exec "$@" ;;
  'postgres '*) ;;
  *) exec "$@" ;;
esac

mkdir -p "$PGDATA"
chmod 700 "$PGDATA" || true
if [ "$(id -u)" = 0 ]; then
  chown -R postgres:postgres "$PGDATA"
  # BusyBox's setpriv can't change the user.
  exec /usr/bin/setpriv --reuid postgres --regid postgres --init-groups "$0" "$@"
fi
if [ -s "$PGDATA/PG_VERSION" ]; then
  echo 'PostgreSQL Database directory appears to contain a database; Skipping initialization'
  exec "$@"
fi

# Prints the variable named $1, or the contents of the file that $1_FILE names.
setting() {
  if file=$(printenv "$1_FILE"); then cat "$file"; else printenv "$1" || true; fi
}
printenv() { eval "[ -n \"\$$1\" ] && printf '%s\n' \"\$$1\""; }
user=$(setting POSTGRES_USER)
password=$(setting POSTGRES_PASSWORD)
database=$(setting POSTGRES_DB)
: "${user:=postgres}" "${database:=$user}"
method=${POSTGRES_HOST_AUTH_METHOD:-scram-sha-256}
if [ -z "$password" ] && [ "$method" != trust ]; then
  echo 'Error: Database is uninitialized and superuser password is not specified.' >&2
  echo '       Set POSTGRES_PASSWORD, for example with "-e POSTGRES_PASSWORD=password" on "docker run".' >&2
  exit 1
fi

initdb --username "$user" --auth trust --no-instructions $POSTGRES_INITDB_ARGS
echo "listen_addresses = '*'" >>"$PGDATA/postgresql.conf"
echo "host all all all $method" >>"$PGDATA/pg_hba.conf"
# Clients on the network can't connect until the scripts have run.
pg_ctl -w -o "-c listen_addresses=''" start
sql() { psql -v ON_ERROR_STOP=1 -U "$user" "$@"; }
if [ -n "$password" ]; then
  echo "ALTER ROLE CURRENT_USER PASSWORD :'password'" | sql -q -v "password=$password" postgres
fi
if [ "$database" != postgres ]; then createdb -U "$user" "$database"; fi
export POSTGRES_USER="$user" POSTGRES_DB="$database"
for script in /docker-entrypoint-initdb.d/*; do
  case $script in
    *.sh) if [ -x "$script" ]; then "$script"; else . "$script"; fi ;;
    *.sql) sql -f "$script" "$database" ;;
    *.sql.gz) gunzip -c "$script" | sql "$database" ;;
  esac
done
pg_ctl -w -m fast stop
echo 'PostgreSQL init process complete; ready for start up.'
exec "$@"
