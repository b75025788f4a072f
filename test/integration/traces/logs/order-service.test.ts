// @module-tag slow
import { standardSample } from "../../../sample.ts";
import { orderServiceTests } from "./order-service.suite.ts";

orderServiceTests(standardSample);
