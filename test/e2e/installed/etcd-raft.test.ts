import { standardSample } from "../../sample.ts";
import { etcdTests } from "./etcd-raft.suite.ts";

etcdTests(standardSample);
