// SPDX-License-Identifier: Apache-2.0
//
// Adds 10,000 orders, about 4 MB, to shop.orders, and waits until all three members have them.
const items = ["apple", "fig", "pear", "plum"]
const orders = Array.from({length: 10000}, (_, n) => ({
  _id: n,
  item: items[n % items.length],
  quantity: 1 + n % 5,
  cents: 50 * (1 + n % items.length),
  note: "Leave it at the door. ".repeat(16),
}))
db.getSiblingDB("shop").orders.insertMany(orders, {writeConcern: {w: 3}})
print(`${orders.length} orders`)
