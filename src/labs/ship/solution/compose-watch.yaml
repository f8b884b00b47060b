develop:
  watch:
    - action: sync+restart
      path: api/src
      target: /app/src
    - action: rebuild
      path: api/package-lock.json
