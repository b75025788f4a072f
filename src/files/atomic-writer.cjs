/** Loads `write-file-atomic`, and with it `node:crypto`, at the first write. Only `require` does so synchronously in a bundle. */
exports.writeFileAtomic = (path, data, options) => require("write-file-atomic").sync(path, data, options);
