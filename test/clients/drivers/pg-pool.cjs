/** Withdraws 10 from account 1 with `pool.query`. Without `locks`, an update can be lost. */
const { Pool } = require("pg");

const pool = new Pool({ connectionString: process.env.DATABASE_URL, statement_timeout: 5000 });

exports.withdraw = async (locks) => {
  const { rows } = await pool.query("select balance from account");
  await pool.query(`update account set balance = ${locks ? "balance" : rows[0].balance} - 10`); // writes
};
