// SPDX-License-Identifier: Apache-2.0
//
// Creates shop.stock, whose change events can show a document as it was before and after.
const shop = db.getSiblingDB("shop")
shop.createCollection("stock", {changeStreamPreAndPostImages: {enabled: true}})
shop.stock.insertMany([{_id: "apple", quantity: 5}, {_id: "pear", quantity: 3}])
print(`${shop.stock.countDocuments()} items`)
