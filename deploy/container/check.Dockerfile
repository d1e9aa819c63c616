# The image with every tool that changing rehome takes: for `./check --container` and the devcontainer. With an
# empty REHOME_FULL it has only what ./check needs without an option.
ARG REHOME_BASE_IMAGE=docker.io/library/debian:13-slim
ARG REHOME_MAMBA_IMAGE=docker.io/mambaorg/micromamba:2.10.0

FROM ${REHOME_MAMBA_IMAGE} AS mamba

# These steps are the first of ../../Dockerfile, so that the two images share their layers.
FROM ${REHOME_BASE_IMAGE}
WORKDIR /src
ARG REHOME_MIRROR=
COPY deploy/provision/packages deploy/provision/archive.bash deploy/packages.txt /lists/
RUN bash /lists/packages --image /lists/packages.txt && apt-get clean

# Debian's GCC, CMake and Node.js are older than those that rehome is developed with. The base image has no certificates.
COPY --from=mamba /bin/micromamba /etc/ssl/certs/ca-certificates.crt /lists/mamba/
COPY deploy/tools.txt /lists/deploy/
COPY deploy/provision/tools deploy/provision/versions.sh /lists/deploy/provision/
RUN PATH=$PATH:/lists/mamba MAMBA_SSL_VERIFY=/lists/mamba/ca-certificates.crt bash /lists/deploy/provision/tools

COPY deploy/packages-check.txt /lists/
RUN bash /lists/packages --image /lists/packages-check.txt && apt-get clean \
    && echo rehome:x:1000:1000::/home/rehome:/bin/bash >>/etc/passwd \
    && echo rehome:x:1000: >>/etc/group \
    && cp -r /etc/skel /home/rehome && chown -R rehome:rehome /home/rehome

ARG REHOME_FULL=yes
COPY deploy/packages-full.txt deploy/packages-deb.txt /lists/
RUN test -z "$REHOME_FULL" || { bash /lists/packages --image /lists/packages-full.txt /lists/packages-deb.txt && apt-get clean; }

ENV LANG=C.UTF-8
USER rehome
WORKDIR /home/rehome
