/** The traces through the other clients and ORMs. */
import { traceTests } from "../../integration/conformance/databases/traces.suite.ts";

traceTests(["drizzle", "knex", "kysely", "pg", "postgres", "prisma", "sequelize"]);
