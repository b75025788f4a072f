/** The bundled protocols whose handlers the standard sample does not try. */
import { idleHandlerTests } from "../../integration/protocols/idle-handlers.suite.ts";
import { extendedSample } from "../../sample.ts";

idleHandlerTests(extendedSample);
