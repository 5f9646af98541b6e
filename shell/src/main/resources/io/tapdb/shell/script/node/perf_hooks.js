// SPDX-License-Identifier: Apache-2.0
// The clock `performance` of Node.js.
(function (tap) {
  'use strict';
  const now = () => tap.host.uptimeMillis();
  return { performance: { now, timeOrigin: Date.now() - now() } };
})
