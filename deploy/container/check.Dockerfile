# The image with every tool that changing rehome takes: for `./check --container` and the devcontainer.
ARG REHOME_BASE_IMAGE=docker.io/library/debian:13-slim

# These steps are the first of ../../Dockerfile, so that the two images share their layers.
FROM ${REHOME_BASE_IMAGE}
WORKDIR /src
ARG REHOME_MIRROR=
COPY deploy/provision/packages deploy/provision/archive.bash deploy/packages.txt /lists/
RUN bash /lists/packages --image /lists/packages.txt && apt-get clean

COPY deploy/packages-check.txt /lists/
RUN bash /lists/packages --image /lists/packages-check.txt && apt-get clean \
    && useradd --uid 1000 --create-home --shell /bin/bash rehome

ENV LANG=C.UTF-8
USER rehome
WORKDIR /home/rehome
