// @module-tag slow
import { standardSample } from "../../sample.ts";
import { respellingTests } from "./respelling.suite.ts";

respellingTests(standardSample);
