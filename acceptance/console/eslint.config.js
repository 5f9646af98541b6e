// SPDX-License-Identifier: Apache-2.0
import js from "@eslint/js";
import globals from "globals";

const MARKUP = ["innerHTML", "outerHTML", "insertAdjacentHTML"].map((property) => ({
  property,
  message: "Users' text must stay text: build elements with view/dom.js.",
}));

export default [
  js.configs.recommended,
  {
    rules: {
      curly: "error",
      eqeqeq: "error",
      "prefer-const": "error",
      "no-eval": "error",
      "max-lines": ["error", 300],
      "max-lines-per-function": ["error", 60],
      "no-restricted-properties": ["error", ...MARKUP],
    },
  },
  // the models know neither the browser nor the views
  {
    files: ["page/model/*.js"],
    languageOptions: { globals: { d3: "readonly" } },
    rules: { "no-restricted-imports": ["error", { patterns: ["../*"] }] },
  },
  {
    files: ["page/*.js", "page/view/*.js"],
    languageOptions: { globals: { ...globals.browser, uPlot: "readonly", d3: "readonly" } },
  },
  // running what clients send is its job
  { files: ["script/source.js"], rules: { "no-eval": "off" } },
  { files: ["*.js"], languageOptions: { globals: { ...globals.node, ...globals.browser } } },
];
