// SPDX-License-Identifier: Apache-2.0
/** The files of search indexes on disk, and the threads that merge them. */
package io.tapdb.search.io;
