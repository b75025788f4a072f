// @module-tag slow
import { standardSample } from "../../../sample.ts";
import { sameAnswerTests } from "./same-answers.suite.ts";

sameAnswerTests(standardSample);
