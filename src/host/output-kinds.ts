/**
 * Recognizes each kind of file that Lockstep writes by its start. A pattern must match what every release wrote, also
 * after a formatter has changed the white space.
 */
import type { FileKind } from "../base/options/index.ts";

interface Kind {
  /** Completes "which is not …". */
  readonly name: string;
  readonly start: RegExp;
}

export const fileKinds: Readonly<Record<FileKind, Kind>> = {
  html: {
    name: "an HTML report",
    start: /^<!doctype html>(?:\s*<(?:html|meta)\b[^>]*>)+\s*<title>Lockstep<\/title>\s*<style>/,
  },
  junit: { name: "a JUnit report", start: /^<\?xml[^>]*>\s*<testsuites\s+name="lockstep"/ },
  sarif: {
    name: "a SARIF report",
    start: /^\{[^[]*"runs":\s*\[\s*\{\s*"tool":\s*\{\s*"driver":\s*\{\s*"name":\s*"lockstep"/,
  },
  // Up to 0.7.0 the name of the test had no prefix, so only the coverage of a model can be told from that of other tools.
  lcov: { name: "a coverage report", start: /^TN:(?:lockstep\w*\s+SF:|\w*\s+SF:.*\.spec\s)/ },
  svg: {
    name: "a timeline",
    start: /^<\?xml[^>]*>\s*<svg\b[^>]*>\s*<title>[^<]*<\/title>\s*<style>\s*\.ground\s*\{[^<]*\.placed\s*\{/,
  },
  counterexample: {
    name: "a saved trace",
    start: /^\{\s*"#meta":\s*\{[^{]*"description":\s*"Created by Lockstep"/,
  },
  failure: { name: "a saved failure", start: /^\{\s*"format":\s*"lockstep\/explore\/\d+"/ },
  // A second test in the file is the user's.
  test: {
    name: "a saved test",
    start: /^\/\*\*\s+\* Saved by (?:Lockstep|`check \w+`)\.(?!(?:[\s\S]*?\n[^\n"*]*\b(?:test|it|describe)[.(]){2})/,
  },
  types: { name: "a file of types", start: /^\/\/ .*(?:Generated|Written) by `\w+ types[^`]*`[;:] do not edit\./ },
  // The logs of real nodes have the same format, and cannot be written again.
  "merged log": { name: "a merged log", start: /^\{"trace":"lockstep\/.*"source":"[^"]*; joined from \d+ files"/ },
  "simulated log": {
    name: "a simulated log",
    start: /^\{"trace":"lockstep\/.*"source":"(?:a simulated run|[^"]*, simulated with seed )/,
  },
  query: { name: "a saved query", start: /^\(set-logic ALL\)/ },
};
