FROM alpine:3.18
LABEL drydock.stand-in="Debian's nginx on busybox, renamed to the tag's version"
COPY root /
RUN echo 'nginx:x:101:101:nginx:/var/cache/nginx:/bin/false' >>/etc/passwd && \
  printf 'nginx:x:101:\nnogroup:x:65534:\n' >>/etc/group && \
  mkdir -p /var/cache/nginx /var/lib/nginx /var/log/nginx && \
  ln -s /dev/stdout /var/log/nginx/access.log && ln -s /dev/stderr /var/log/nginx/error.log
EXPOSE 80
STOPSIGNAL SIGQUIT
CMD ["nginx", "-g", "daemon off;"]
ARG VERSION
ENV NGINX_VERSION=$VERSION
COPY nginx /usr/sbin/
