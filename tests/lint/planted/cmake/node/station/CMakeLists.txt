rehome_library(station PURE USES hub) # PLANTED: station uses hub, which is not below node/station
