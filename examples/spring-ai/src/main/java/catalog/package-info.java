// SPDX-License-Identifier: Apache-2.0
/** An application that uses Spring AI's store for MongoDB Atlas, and knows nothing of TapDB. */
package catalog;
