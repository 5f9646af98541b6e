// SPDX-License-Identifier: Apache-2.0
/**
 * The Helm chart without a container engine. Helm renders it, a real API server checks its objects,
 * and {@code Release} stands in for kubelets and controllers: it runs each rendered pod as a
 * process with its own namespaces.
 */
package io.tapdb.acceptance.kubernetes;
