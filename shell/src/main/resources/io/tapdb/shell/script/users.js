// SPDX-License-Identifier: Apache-2.0
// Logins, users and roles: further methods of `db`.
(function (tap, global) {
  'use strict';
  const { host } = tap;

  const text = (value, what) => {
    if (typeof value !== 'string' || value === '') {
      throw new TypeError(`${what} must be a string that is not empty`);
    }
    return value;
  };

  /** Runs a command that changes users or roles; the last argument of each such method is its write concern. */
  const change = (database, command, writeConcern) => database._change({ ...command, ...tap.given({ writeConcern }) });

  /** The fields of a user for a command: the shell's passwordDigestor is the command's digestPassword. */
  const userFields = ({ passwordDigestor, ...fields }) => {
    if (passwordDigestor !== undefined && passwordDigestor !== 'server') {
      throw new TypeError("passwordDigestor can only be 'server'");
    }
    return fields;
  };

  const methods = {
    auth(user, password) {
      const given = typeof user === 'object' && user !== null ? user : { user, pwd: password };
      const { user: name, pwd, mechanism, authDb = this.getName(), ...others } = given;
      const [unknown] = Object.keys(others);
      if (unknown !== undefined) {
        throw new TypeError(`db.auth has no option '${unknown}'`);
      }
      const byCertificate = mechanism === 'MONGODB-X509';
      host.logIn(
        this.getMongo()._client,
        authDb,
        byCertificate ? name ?? null : text(name, 'The name of a user'),
        byCertificate ? null : text(pwd ?? host.askPassword(), 'A password'),
        mechanism ?? null);
      return { ok: 1 };
    },
    logout() {
      host.logIn(this.getMongo()._client, null, null, null, null);
      return { ok: 1 };
    },

    createUser({ user, ...fields } = {}, writeConcern) {
      return change(this, { createUser: text(user, "The field 'user'"), ...userFields(fields) }, writeConcern);
    },
    updateUser(name, fields = {}, writeConcern) {
      return change(this, { updateUser: name, ...userFields(fields) }, writeConcern);
    },
    changeUserPassword(name, password, writeConcern) {
      return change(this, { updateUser: name, pwd: text(password, 'A password') }, writeConcern);
    },
    dropUser(name, writeConcern) {
      return change(this, { dropUser: name }, writeConcern);
    },
    dropAllUsers(writeConcern) {
      return change(this, { dropAllUsersFromDatabase: 1 }, writeConcern);
    },
    getUser(name, options = {}) {
      const usersInfo = { user: text(name, 'The name of a user'), db: this.getName() };
      return this.runCommand({ usersInfo, ...options }).users[0] ?? null;
    },
    getUsers(options = {}) {
      return this.runCommand({ usersInfo: 1, ...options });
    },

    createRole({ role, ...fields } = {}, writeConcern) {
      return change(this, { createRole: text(role, "The field 'role'"), ...fields }, writeConcern);
    },
    updateRole(name, fields = {}, writeConcern) {
      return change(this, { updateRole: name, ...fields }, writeConcern);
    },
    dropRole(name, writeConcern) {
      return change(this, { dropRole: name }, writeConcern);
    },
    dropAllRoles(writeConcern) {
      return change(this, { dropAllRolesFromDatabase: 1 }, writeConcern);
    },
    getRole(name, options = {}) {
      const rolesInfo = { role: text(name, 'The name of a role'), db: this.getName() };
      return this.runCommand({ rolesInfo, ...options }).roles[0] ?? null;
    },
    getRoles(options = {}) {
      return this.runCommand({ rolesInfo: 1, ...options });
    },
  };

  const lists = {
    grantRolesToUser: 'roles',
    revokeRolesFromUser: 'roles',
    grantRolesToRole: 'roles',
    revokeRolesFromRole: 'roles',
    grantPrivilegesToRole: 'privileges',
    revokePrivilegesFromRole: 'privileges',
  };
  for (const [command, field] of Object.entries(lists)) {
    methods[command] = function (name, list, writeConcern) {
      return change(this, { [command]: name, [field]: list }, writeConcern);
    };
  }

  for (const [name, value] of Object.entries(methods)) {
    Object.defineProperty(tap.Database.prototype, name, { value, writable: true, configurable: true });
  }
  global.passwordPrompt = () => host.askPassword();
})
