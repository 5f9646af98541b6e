# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
#
# Installs, uses, upgrades, removes and purges the Debian package /package, with apart.sh. Its argument is a port.
port=$1
uri="tapdb://127.0.0.1:$port/shop?serverSelectionTimeoutMS=60000"
[[ -f /package ]] || exit 1

say() { echo "== $*"; }

trap '(($? == 0)) || cat /service.log' EXIT

# Starts what the unit starts, as the user that it names.
start_service() {
  local command unit=/usr/lib/systemd/system/tapdb.service
  read -ra command < <(sed -n 's/^ExecStart=//p' $unit)
  cd "$(sed -n 's/^WorkingDirectory=//p' $unit)" || exit
  setpriv --reuid="$(sed -n 's/^User=//p' $unit)" --regid="$(sed -n 's/^Group=//p' $unit)" --clear-groups \
    env -i PATH=/usr/bin:/bin "${command[@]}" >/service.log 2>&1 &
  service=$!
  read -ra command < <(sed -n "s/^ExecStartPost=//; T; s/.MAINPID/$service/p" $unit)
  setpriv --reuid=tapdb --regid=tapdb --clear-groups env -i PATH=/usr/bin:/bin "${command[@]}"
}

# Puts a small systemd into this copy of the system: it has one unit, and notes what is done to it.
fake_systemd() {
  mkdir -p /run/systemd/system
  rm -f /usr/sbin/policy-rc.d /usr/bin/systemctl /bin/systemctl
  cat >/bin/systemctl <<'SCRIPT'
#!/bin/sh
case "$*" in
  *is-active*) case "$*" in *--quiet*) ;; *) cat /state ;; esac; grep -qx active /state ;;
  *is-enabled*) case "$*" in *--quiet*) ;; *) cat /enabled ;; esac; grep -qx enabled /enabled ;;
  *start*) echo active >/state; printf ' start' >>/done ;;
  *stop*) echo inactive >/state; printf ' stop' >>/done ;;
  *kill*USR1*) kill -USR1 "$(cat /pid)" ;;
esac
SCRIPT
  chmod +x /bin/systemctl
}

# Prints what the maintainer scripts do to a unit in a state. Arguments: state, enabled or not, those of the two scripts.
maintain() {
  echo "$1" >/state
  echo "$2" >/enabled
  : >/done
  /var/lib/dpkg/info/tapdb.prerm "$3" 2>/dev/null
  /var/lib/dpkg/info/tapdb.postinst "$4" 0.0.1 2>/dev/null
  echo "$*:$(</done)"
}

# Rotates the log by the package's file; without logrotate, it takes the same steps.
rotate() {
  if command -v logrotate >/dev/null; then
    logrotate --force /etc/logrotate.d/tapdb
  else
    mv /var/log/tapdb/tapdb.log{,.1}
    sed '1,/postrotate/d; /endscript/,$d' /etc/logrotate.d/tapdb | sh
  fi
}

stop_service() {
  local status=0
  kill "$service"
  wait "$service" || status=$?
  say "stopped with $status"
  # of the JVM, which must have none but that of the vector instructions
  grep ^WARNING /service.log | grep -v 'incubator modules: jdk.incubator.vector$' || true
}

count() { TAPDB_PASSWORD=secret tapdb shell "$uri&authSource=admin" -u admin --quiet --eval 'print("documents: " + db.stock.countDocuments())'; }

say install
# minimal systems leave the documentation out
rm -f /etc/dpkg/dpkg.cfg.d/*
dpkg --force-unsafe-io --install /package
sed -i "s/port: .*/port: $port/" /etc/tapdb.conf
start_service
tapdb shell "$uri" --quiet --eval 'db.stock.findOne()' 2>&1 || true
# the line that the configuration shows
# shellcheck disable=SC2016 # eval expands it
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

say files
stat -c '%a %U %n' /var/lib/tapdb
docs=$(tapdb --help | sed -n 's/.* examples are in //p')
ls "$docs"/{README.md,copyright,docs/start/installing.md}
env -i PATH=/usr/bin:/bin "$docs/examples/nightly-sync/sync.sh" --no-such-option b c d 2>&1 || true

say rotation
fake_systemd
sed -i '/^#systemLog/,/^$/s/^#//' /etc/tapdb.conf
start_service
echo "$service" >/pid
echo active >/state
timeout 120 sh -c 'until grep -qs Waiting /var/log/tapdb/tapdb.log; do sleep 0.1; done'
rotate
timeout 120 sh -c 'until [ -s /var/log/tapdb/tapdb.log ]; do sleep 0.1; done'
count
ls /var/log/tapdb
stop_service

say mistake
# a process that is still root's has not ended, so only timeout ends the wait
timeout 1 setpriv --reuid=tapdb --regid=tapdb --clear-groups tapdb --await $$ || (($? == 124))
echo 'storge: 1' >>/etc/tapdb.conf
start_service 2>&1 || echo "the start failed"

say maintainer scripts
maintain active enabled upgrade configure
maintain active disabled upgrade configure
maintain activating enabled upgrade configure
maintain failed enabled upgrade configure
maintain active enabled remove abort-remove
printf '#!/bin/sh\nexit 101\n' >/usr/sbin/policy-rc.d
chmod +x /usr/sbin/policy-rc.d
maintain active disabled upgrade configure

say remove
dpkg --remove tapdb
ls -d /usr/bin/tapdb /usr/lib/tapdb /etc/tapdb.conf /var/lib/tapdb/base 2>&1 || true

say purge
dpkg --purge tapdb
ls -d /etc/tapdb.conf /etc/logrotate.d/tapdb /var/lib/tapdb/base 2>&1 || true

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
