FROM alpine:3.18
LABEL drydock.stand-in="Debian's PostgreSQL on busybox"
COPY root /
COPY docker-entrypoint.sh /usr/local/bin/
RUN echo 'postgres:x:999:999:postgres:/var/lib/postgresql:/bin/sh' >>/etc/passwd && \
  echo 'postgres:x:999:' >>/etc/group && chmod 755 /usr/local/bin/docker-entrypoint.sh && \
  mkdir -p /docker-entrypoint-initdb.d /run/postgresql /var/lib/postgresql/data && \
  chown -R 999:999 /run/postgresql /var/lib/postgresql && chmod 1777 /run/postgresql /var/lib/postgresql/data
ARG MAJOR
ENV LANG=C.UTF-8 PG_MAJOR=$MAJOR PGDATA=/var/lib/postgresql/data PATH=$PATH:/usr/lib/postgresql/$MAJOR/bin
VOLUME /var/lib/postgresql/data
EXPOSE 5432
STOPSIGNAL SIGINT
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["postgres"]
