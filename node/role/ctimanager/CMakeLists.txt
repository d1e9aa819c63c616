rehome_library(ctimanager PURE
    SOURCES
        ctimanager.c
        provider.c
        reach.c
        cti_view.c
        watch.c
    USES registry)

rehome_test(ctimanager USES ctimanager registry)
rehome_test(ctimanager_reach USES ctimanager registry)
rehome_test(ctimanager_watch USES ctimanager registry)
