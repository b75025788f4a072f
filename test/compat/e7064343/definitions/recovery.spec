use "../node_modules/lockstep/models/recovery.spec"
model Mine from Recovery
define ChunkSize = 1
