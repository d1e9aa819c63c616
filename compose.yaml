# `docker compose up` starts a cluster and prints the address of its live page; ^C stops it. See docs/reference/containers.md.
name: rehome

services:
  cluster:
    build:
      context: .
      args:
        REHOME_BASE_IMAGE: ${REHOME_BASE_IMAGE:-docker.io/library/debian:13-slim}
        REHOME_MIRROR: ${REHOME_MIRROR:-}
        # Without a value, each is taken from the environment if it is set there.
        http_proxy:
        https_proxy:
        no_proxy:
        HTTP_PROXY:
        HTTPS_PROXY:
        NO_PROXY:
    environment:
      REHOME_PUBLISHED: 127.0.0.1:${REHOME_PORT:-7346}
    ports:
      - 127.0.0.1:${REHOME_PORT:-7346}:7346
    volumes:
      - state:/var/lib/rehome
    # `rehome down` judges the run and writes its report, which takes longer after a long run.
    stop_grace_period: 2m

volumes:
  state:
