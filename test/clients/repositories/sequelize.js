/** The queries of `server.js`, with Sequelize. */
import { DataTypes, Sequelize } from "sequelize";

const db = new Sequelize(process.env.DATABASE_URL, { logging: false });
const Account = db.define("account", { balance: DataTypes.INTEGER }, { timestamps: false, freezeTableName: true });

export const inTransaction = (work) => db.transaction(work);
export const read = (transaction) => Account.findAll({ transaction });
export const write = (transaction, balance) => Account.update({ balance }, { where: { id: 1 }, transaction });
