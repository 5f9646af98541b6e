// SPDX-License-Identifier: Apache-2.0
// The error codes that the page tells apart.
export const NO_RIGHT = 13;
export const NO_LOGIN = 18;
export const NOT_ENABLED = 76;
export const NO_DATA = 13436;
