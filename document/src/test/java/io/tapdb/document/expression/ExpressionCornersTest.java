// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import static io.tapdb.document.expression.ExpressionFixture.fails;
import static io.tapdb.document.expression.ExpressionFixture.gives;

import org.junit.jupiter.api.Test;

/** Cases that MongoDB's manual leaves open, with the answers of MongoDB 8.0. */
class ExpressionCornersTest {
  private static final String DOCUMENT =
      "{zero: 0, at: ISODate('2020-05-05T00:00:00Z'), objects: [{a: 1}, {b: 2}]}";

  @Test
  void timeZonesHaveAnyOffsetAndRepeatedHours() {
    gives(
        DOCUMENT,
        """
        {$dateToString: {date: "$at", timezone: "+99:99", format: "%d %H:%M %z"}} | "09 04:39 +10039"
        {$dateTrunc: {date: "$at", unit: "day", timezone: "-25"}} | ISODate("2020-05-04T01:00:00Z")
        {$hour: {date: "$at", timezone: "ROC"}} | 8
        {$dateFromParts: {year: 2021, month: 10, day: 31, hour: 2, timezone: "Europe/Berlin"}} | ISODate("2021-10-31T01:00:00Z")
        {$dateFromString: {dateString: "2021-11-07T01:30", timezone: "America/New_York"}} | ISODate("2021-11-07T06:30:00Z")
        {$dateDiff: {startDate: ISODate("2021-10-02T14:00:00Z"), endDate: ISODate("2021-10-02T16:00:00Z"), unit: "minute", timezone: "Australia/Lord_Howe"}} | NumberLong("120")
        """);
  }

  @Test
  void operandsThatAreNotNeededCannotFail() {
    gives(
        DOCUMENT,
        """
        {$add: ["$none", {$divide: [1, "$zero"]}]} | null
        {$concat: ["$none", {$divide: [1, "$zero"]}]} | null
        {$dateToString: {date: "$at", format: "%Y", onNull: {$divide: [1, "$zero"]}}} | "2020"
        {$dateFromString: {dateString: "2020-05-05", onError: {$divide: [1, "$zero"]}}} | ISODate("2020-05-05T00:00:00Z")
        {$dateDiff: {startDate: "$at", endDate: "$at", unit: "day", startOfWeek: "$none"}} | NumberLong("0")
        {$dateTrunc: {date: "$at", unit: "day", startOfWeek: null}} | null
        {$dateTrunc: {date: "$at", unit: "day", startOfWeek: 7}} | ISODate("2020-05-05T00:00:00Z")
        {$filter: {input: [], cond: true, limit: -1}} | []
        """);
  }

  @Test
  void arraysAreMergedAndSortedAsWholeValues() {
    gives(
        DOCUMENT,
        """
        {$mergeObjects: "$objects"} | {a: 1, b: 2}
        {$sortArray: {input: [{a: [3, 0]}, {a: []}, {a: 2}], sortBy: {a: 1}}} | [{a: 2}, {a: []}, {a: [3, 0]}]
        {$sortArray: {input: [{a: {b: 0}}, {a: [{b: 1}]}], sortBy: {"a.b": 1}}} | [{a: [{b: 1}]}, {a: {b: 0}}]
        """);
  }

  @Test
  void numbersHaveTheDigitsOfTheirOperator() {
    gives(
        DOCUMENT,
        """
        {$toString: {$pow: [NumberDecimal("1.05"), 2]}} | "1.102500000000000000000000000000000"
        {$toString: {$round: [NumberDecimal("1.5"), 50]}} | "1.500000000000000000000000000000000"
        {$toString: {$sqrt: NumberDecimal("4.000")}} | "2.00"
        {$toString: 4.9e-324} | "5e-324"
        """);
  }

  @Test
  void textsAreReadInRareForms() {
    gives(
        DOCUMENT,
        """
        {$toDouble: "-0x1.8"} | -1.5
        {$toDouble: "0X1p3"} | 8.0
        {$year: {$toDate: "+12345-01-01"}} | 12345
        {$year: {$toDate: "-0001-03-01"}} | -1
        {$toDate: "2020-05-05T07"} | ISODate("2020-05-05T07:00:00Z")
        {$toDate: "2020-05-05 12:00 K"} | ISODate("2020-05-05T02:00:00Z")
        {$substrBytes: ["tapping", NumberDecimal("2.6"), 2]} | "pi"
        {$indexOfCP: ["tapping", "ping", 0, 4]} | 3
        {$indexOfCP: ["tapping", "ping", 0, 3]} | -1
        """);
  }

  @Test
  void theCodeTellsWhereTheMistakeIs() {
    fails(
        DOCUMENT,
        """
        {$dateAdd: {startDate: "$at", unit: "year", amount: 584942417}} | 5166406
        {$dateAdd: {startDate: "$at", unit: "year", amount: 584942418}} | 5976500
        {$dateDiff: {startDate: {$toDate: -9e18}, endDate: {$toDate: 9e18}, unit: "millisecond"}} | 5166308
        {$dateFromParts: {year: 2020, hour: 9e18}} | 31034
        {$dateFromParts: {year: 2020, second: 9e18}} | 159
        {$dateFromParts: {isoWeekYear: 2020, day: 3}} | 40525
        {$setEquals: ["$zero", []]} | 17044
        {$setEquals: ["$objects", 0]} | 5887502
        {$switch: {branches: [{case: "$zero", then: 1}]}} | 40066
        {$switch: {branches: [{case: 0, then: 1}]}} | 40069
        {$unsetField: {field: [], input: {}}} | 4161106
        {$unsetField: {field: 7, input: {}}} | 4161107
        {$unsetField: {field: "$zero", input: {}}} | 4161108
        {$getField: {input: {}}} | 3041702
        {$rand: "x"} | 10065
        {$substrBytes: ["tapping", NaN, 2]} | 31109
        {$toDouble: "0x18"} | 241
        {$sortArray: {input: [], sortBy: {a: 2}}} | 2942505
        """);
  }

  @Test
  void aZeroOfIntegersGetsItsSignAsADouble() {
    gives(DOCUMENT, "{$toString: {$multiply: ['$zero', -1, 1.5]}} | '-0'");
    gives("{x: 1.5}", "{$toString: {$multiply: [0, -1, '$x']}} | '0'");
  }

  @Test
  void aVariableDoesNotEndWithADot() {
    fails(DOCUMENT, "{$type: '$$ROOT.'} | 40353");
  }
}
