// Logs to files in LOG_FOLDER in each of the usual ways.
import pino from "pino";
import winston from "winston";

const folder = process.env.LOG_FOLDER;
const targets = [{ target: "pino-pretty" }, { target: "pino/file", options: { destination: `${folder}/a.log` } }];
const loggers = [
  pino({ transport: { targets } }),
  pino(pino.destination(`${folder}/b.log`)),
  pino(pino.destination({ dest: `${folder}/new/c.log`, sync: false, mkdir: true })),
  winston.createLogger({ transports: [new winston.transports.File({ filename: `${folder}/logs/d.log` })] }),
];

export async function around(work) {
  for (const logger of loggers) logger.info("before");
  await work();
  for (const logger of loggers) logger.info("after");
  await new Promise((resolve) => loggers[0].flush(resolve));
}
