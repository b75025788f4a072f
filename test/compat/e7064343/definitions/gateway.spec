use "../node_modules/lockstep/models/gateway.spec"
model Mine from Gateway
define Resizable = False
