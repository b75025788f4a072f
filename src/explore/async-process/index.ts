/** Runs an unchanged async service as a process of lock-step, simulation and clusters. */

export { type AsyncService, type ServiceContext, type ServiceDisk, validateService } from "./service.ts";
export { serviceProcess } from "./service-process.ts";
export { refusalAnswer, ServiceServer } from "./service-server.ts";
