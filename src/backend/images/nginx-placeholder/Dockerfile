FROM alpine:3.18
LABEL drydock.stand-in="made from busybox: serves files and logs as nginx does"
COPY nginx nginx-answer /usr/sbin/
COPY index.html /usr/share/nginx/html/
EXPOSE 80
STOPSIGNAL SIGQUIT
CMD ["nginx", "-g", "daemon off;"]
ARG VERSION
ENV NGINX_VERSION=$VERSION
