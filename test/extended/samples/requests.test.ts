/** The protocols and sizes that the integration tier's tests of requests leave out. */
import { requestTests } from "../../integration/protocols/requests.suite.ts";
import { extendedSample } from "../../sample.ts";

requestTests(extendedSample);
