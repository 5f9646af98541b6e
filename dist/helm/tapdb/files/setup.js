// SPDX-License-Identifier: Apache-2.0
// Gives a set the members and users that the chart's values ask for. It can be interrupted and repeated.

/** Creates or updates a user. Its password is the next line of standard input. */
function ensureUser(user, role) {
  const admin = db.getSiblingDB('admin');
  const account = { pwd: passwordPrompt(), roles: [role] };
  if (admin.getUser(user)) admin.updateUser(user, account);
  else admin.createUser({ user, ...account });
}

/** Adds or removes one member, or returns false. Members outside the service's domain are left alone. */
function changeOneMember(wanted) {
  const domain = wanted[0].slice(wanted[0].indexOf('.'));
  const present = rs.conf().members.map((member) => member.host);
  const primary = db.hello().primary;
  const missing = wanted.find((host) => !present.includes(host));
  const surplus = present.filter((host) => host.endsWith(domain) && !wanted.includes(host));
  const removable = surplus.find((host) => host !== primary);
  if (missing) {
    print('adding ' + missing);
    rs.add(missing);
  } else if (removable) {
    print('removing ' + removable);
    rs.remove(removable);
  } else if (surplus.length > 0) {
    print(primary + ' steps down');
    rs.stepDown();
  } else {
    return false;
  }
  return true;
}

function ensureMembers(wanted) {
  for (let failures = 0; ; ) {
    try {
      if (!changeOneMember(wanted)) return print('the set has its ' + wanted.length + ' members');
    } catch (error) {
      // an election, or an earlier change that has not reached a majority yet
      if (++failures === 60) throw error;
      print(error.message);
      sleep(1000);
    }
  }
}
