# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
#
# Installs, uses, upgrades, removes and purges the Debian package /package, with apart.sh. Its argument is a port.
port=$1
uri="tapdb://127.0.0.1:$port/shop?serverSelectionTimeoutMS=60000"
[[ -f /package ]] || exit 1

say() { echo "== $*"; }

# Starts what the unit starts, as the user that it names.
start_service() {
  local command unit=/usr/lib/systemd/system/tapdb.service
  read -ra command < <(sed -n 's/^ExecStart=//p' $unit)
  cd "$(sed -n 's/^WorkingDirectory=//p' $unit)"
  setpriv --reuid="$(sed -n 's/^User=//p' $unit)" --regid="$(sed -n 's/^Group=//p' $unit)" --clear-groups \
    env -i PATH=/usr/bin:/bin "${command[@]}" >/service.log 2>&1 &
  service=$!
}

stop_service() {
  local status=0
  kill "$service"
  wait "$service" || status=$?
  say "stopped with $status"
  # of the JVM, which must not have any
  grep ^WARNING /service.log || true
}

count() { TAPDB_PASSWORD=secret tapdb shell "$uri&authSource=admin" -u admin --quiet --eval 'print("documents: " + db.stock.countDocuments())'; }

say install
dpkg --force-unsafe-io --install /package
sed -i "s/port: .*/port: $port/" /etc/tapdb.conf
start_service
tapdb shell "$uri" --quiet --eval 'db.stock.findOne()' 2>&1 || true
# the line that the configuration shows
echo secret | eval "$(sed -n 's/^# *tapdb shell /tapdb shell "$uri" /p' /etc/tapdb.conf)"
tapdb shell "$uri&authSource=admin" -u admin -p secret --quiet \
  --eval 'db.stock.insertOne({_id: "apple"}); db.adminCommand({getCmdLineOpts: 1}).parsed'
stop_service

say upgrade
dpkg --force-unsafe-io --install /package
grep port: /etc/tapdb.conf
start_service
count
stop_service

say remove
dpkg --remove tapdb
ls -d /usr/bin/tapdb /usr/lib/tapdb /etc/tapdb.conf /var/lib/tapdb/base 2>&1 || true

say purge
dpkg --purge tapdb
ls -d /etc/tapdb.conf /var/lib/tapdb/base 2>&1 || true

say upgrade of a version whose configuration is an unchanged conffile
mkdir -p /old/DEBIAN /old/etc
chmod 755 /old/DEBIAN
printf '%s\n' 'Package: tapdb' 'Version: 0.0.1' 'Architecture: all' 'Maintainer: TapDB' 'Description: old' >/old/DEBIAN/control
echo /etc/tapdb.conf >/old/DEBIAN/conffiles
echo '# open as before' >/old/etc/tapdb.conf
dpkg-deb --build /old /old.deb
dpkg --force-unsafe-io --install /old.deb
dpkg --force-unsafe-io --install /package
cat /etc/tapdb.conf
