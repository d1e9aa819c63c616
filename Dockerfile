# The image that runs rehome on any system. docs/reference/containers.md says how to use it.
#
# Docker's classic builder must be able to read this file, so it has no `RUN --mount` and no here-documents.
# The engines pass http_proxy and its kin without an ARG. With one, the image's history would keep the proxy's password.
ARG REHOME_BASE_IMAGE=docker.io/library/debian:13-slim

FROM ${REHOME_BASE_IMAGE} AS build
WORKDIR /src

# The packages come before the sources, so that a changed source file does not install them again.
ARG REHOME_MIRROR=
COPY deploy/provision/packages deploy/provision/archive.bash deploy/packages.txt /lists/
RUN bash /lists/packages --image /lists/packages.txt && apt-get clean

COPY . .
ARG REHOME_WERROR=
RUN cmake --preset release -DCMAKE_INSTALL_PREFIX=/usr \
    && cmake --build --preset release \
    && DESTDIR=/staged cmake --install build/release --strip \
    && sh deploy/container/needed /staged >/needed.txt

FROM ${REHOME_BASE_IMAGE}

ARG REHOME_MIRROR=
COPY deploy/provision/packages deploy/provision/archive.bash /lists/
COPY --from=build /needed.txt /usr/share/rehome/needed.txt
RUN bash /lists/packages --image /usr/share/rehome/needed.txt \
    && rm -rf /var/lib/apt/lists/* /var/cache/apt/* \
    && echo rehome:x:1000:1000::/home/rehome:/bin/bash >>/etc/passwd \
    && echo rehome:x:1000: >>/etc/group \
    && install -d -o rehome -g rehome /home/rehome /var/lib/rehome

# Only the image of `./demo --phone` has a softphone.
ARG REHOME_PHONE=
COPY deploy/packages-phone.txt /usr/share/rehome/needed-phone.txt
RUN test -z "$REHOME_PHONE" || { bash /lists/packages --image /usr/share/rehome/needed-phone.txt \
    && rm -rf /var/lib/apt/lists/* /var/cache/apt/*; }

COPY --from=build /staged/usr /usr
COPY deploy/container/inside deploy/phone-tour deploy/softphone.bash /usr/libexec/rehome/

ENV LANG=C.UTF-8 REHOME_HOME=/var/lib/rehome
USER 1000:1000
WORKDIR /home/rehome
EXPOSE 7346
CMD ["sh", "/usr/libexec/rehome/inside", "serve"]
