# SPDX-License-Identifier: Apache-2.0
#
# An image of TapDB, from the archive that ./tapdb package makes:
#   docker build -f dist/Dockerfile -t tapdb target/packages
#   docker run -d --name tapdb --stop-timeout 300 -p 127.0.0.1:27017:27017 -v tapdb:/data tapdb
# Clients have to log in; docs/installing.md shows how to create the first user.
FROM debian:12-slim
# The directory may have the archives of several versions.
ARG VERSION=0.8.0
ADD tapdb-${VERSION}-linux-*.tar.gz /opt/
RUN useradd --system --user-group --uid 999 --home-dir /data --no-create-home --shell /usr/sbin/nologin tapdb \
 && install -d -o tapdb -g tapdb -m 700 /data \
 && ln -s /opt/tapdb-*/bin/tapdb /usr/bin/tapdb
ENV LANG=C.UTF-8
# a number, because Kubernetes cannot tell whether a name is root
USER 999
VOLUME /data
EXPOSE 27017
HEALTHCHECK --start-period=60s CMD /opt/tapdb-*/service/ping 127.0.0.1 27017
ENTRYPOINT ["tapdb"]
CMD ["start", "--dbpath", "/data", "--bind_ip", "0.0.0.0", "--auth", "--memoryMB", "75%"]
