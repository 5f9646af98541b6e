# SPDX-License-Identifier: Apache-2.0
#
# An image of TapDB, from a checkout on any system:
#   docker build -f dist/Dockerfile -t tapdb .
#   docker run -d --name tapdb --stop-timeout 300 -p 127.0.0.1:27017:27017 -v tapdb:/data tapdb
# With target/packages in place of the dot, it takes the archive that ./tapdb package has made there on Linux.
# Clients have to log in; docs/start/container.md shows how to create the first user.

# The directory may have the archives of several versions.
ARG VERSION=0.10.0
# An image with a JDK and Maven.
ARG BUILDER=maven:3.10-eclipse-temurin-25

FROM ${BUILDER} AS package
ARG VERSION
WORKDIR /context
COPY . .
RUN archive="tapdb-$VERSION-linux-$(uname -m).tar.gz" \
 && if [ -f pom.xml ]; then ./tapdb package --no-deb --dir .; fi \
 && if [ ! -f "$archive" ]; then \
      echo "there is no $archive: check VERSION, or build from the checkout: docker build -f dist/Dockerfile ." >&2; \
      exit 1; \
    fi \
 && mkdir unpacked \
 && tar -xzf "$archive" -C unpacked

FROM debian:13-slim
COPY --from=package /context/unpacked/ /opt/
RUN useradd --system --user-group --uid 999 --home-dir /data --no-create-home --shell /usr/sbin/nologin tapdb \
 && install -d -o tapdb -g tapdb -m 700 /data \
 && ln -s /opt/tapdb-*/bin/tapdb /usr/bin/tapdb
# only the second starts Java
RUN tapdb --version && tapdb start --help >/dev/null
ENV LANG=C.UTF-8
# a number, because Kubernetes cannot tell whether a name is root
USER 999
VOLUME /data
EXPOSE 27017
HEALTHCHECK --start-period=60s CMD /opt/tapdb-*/service/ping 127.0.0.1 27017
ENTRYPOINT ["tapdb"]
CMD ["start", "--dbpath", "/data", "--bind_ip", "0.0.0.0", "--auth", "--memoryMB", "75%"]
