# The image with every tool that changing rehome takes: for `./check --container` and the devcontainer. With an
# empty REHOME_FULL it has only what ./check needs without an option.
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

ARG REHOME_FULL=yes
COPY deploy/packages-full.txt deploy/packages-deb.txt /lists/
RUN test -z "$REHOME_FULL" || { bash /lists/packages --image /lists/packages-full.txt /lists/packages-deb.txt && apt-get clean; }

ENV LANG=C.UTF-8
USER rehome
WORKDIR /home/rehome
