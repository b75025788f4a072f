// The 21 pairs of six operations on the Sequelize service, for `databases.js`. It has a process of its own, so that the
// figure includes starting Node and the server.
import { explore, postgres } from "../dist/index.js";
import { boxOffice, setup } from "../test/clients/tickets/system.js";
import { cpuSeconds } from "./databases.js";

const system = boxOffice(await postgres({ setup: `${setup}; insert into tickets (buyer) values (2)` }));
const { operations } = await explore(system).catch((error) =>
  error.verdict === "violated" ? error.outcome : Promise.reject(error),
);
const races = operations.cases.filter(({ race }) => race);
const result = `${races.length} races, the first after ${operations.cases[0].seconds.toFixed(1)} s`;
console.log(
  `${`${operations.cases.length} pairs, Sequelize`.padEnd(56)}${cpuSeconds().toFixed(2).padStart(7)} s  ${result}`,
);
