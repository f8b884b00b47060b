# Our own wsgiref: only its server.
