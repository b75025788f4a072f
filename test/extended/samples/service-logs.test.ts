/** The extended sample of the test that the failing keys of a service's logs are the damaged rows of its database. */
import { orderServiceTests } from "../../integration/traces/logs/order-service.suite.ts";
import { extendedSample } from "../../sample.ts";

orderServiceTests(extendedSample);
